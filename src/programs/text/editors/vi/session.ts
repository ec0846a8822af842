import { entryOf } from '../../../../kernel/records';
import { lookup, normalizePath } from '../../../../machine/files';
import { boundProcess, textInput } from '../../../../shell/bound';
import { hasHangul } from '../../../../shell/hangul';
import type { Process } from '../../../../shell/process';
import { deviceOf } from '../../../../shell/tty';
import { PatternLimitError } from '../../../../text/regex/limit';
import { formatDate } from '../../../system/coreutils/dates';
import type { Buffer } from './buffer';
import type { Display } from './display';
import type { Editor } from './editor';
import { ExError } from './ex/range';
import { insertKey } from './insert';
import { rawKey, vimKeys } from './keys';
import { attention, isEdited, OwnSwap, readSwap, type Swap, swapPaths } from './swap';

const SIGNS: readonly string[] = ['/', '?', ':', 'q', '@', 'Z'];

/** Somebody at a terminal who edits: what their keys do. */
export class Session {
  readonly process: Process;
  /** Told once that there are more files to edit. */
  warnedOfMore = false;
  lastShell: string | null = null;
  readonly #lines: string[] = [];
  readonly #searches: string[] = [];
  #lastMacro: string | null = null;

  constructor(
    readonly editor: Editor,
    readonly display: Display,
    /** What the commands of the `:` prompt do. */
    readonly carryOut: (session: Session, line: string) => Promise<void>,
  ) {
    this.process = editor.process;
  }

  // Files.

  /** Makes a file the one that is edited. False: the user wants to leave instead. */
  async open(name: string, readOnly = false, recovered?: Swap): Promise<boolean> {
    const { editor } = this;
    const path = name === '' ? null : normalizePath(name, this.process.cwd);
    const known = editor.buffers.find((buffer) => buffer.path === path && path !== null);
    const buffer = known ?? this.#unused(name) ?? editor.newBuffer(name === '' ? null : name);
    const before = editor.buffer;
    const answer = known || recovered ? 'e' : await this.#warn(buffer);
    if (answer === 'q' || answer === 'a') return false;
    if (before !== buffer) editor.alternate = before;
    editor.buffer = buffer;
    editor.viewport.top = 0;
    if (!known || !buffer.document.isModified) editor.say(buffer.load(readOnly || answer === 'o'));
    if (buffer.name === null) editor.say('');
    if (answer === 'r' || recovered) await this.#recover(buffer, recovered);
    buffer.beginSwap();
    return true;
  }

  /** The text without a name that an editor begins with, where nothing was typed into it. */
  #unused(name: string): Buffer | null {
    const { buffer } = this.editor;
    if (buffer.name !== null || buffer.document.isModified || name === '') return null;
    buffer.name = name;
    return buffer;
  }

  #swapsOf(buffer: Buffer): Swap[] {
    if (buffer.path === null) return [];
    return swapPaths(buffer.path).flatMap((path) => {
      const swap = lookup(this.process.machine, path) ? readSwap(this.process, path) : null;
      return swap && swap.file === buffer.path ? [swap] : [];
    });
  }

  /** Somebody else edits the file, or was interrupted: what to do. */
  async #warn(buffer: Buffer): Promise<string> {
    const [swap] = this.#swapsOf(buffer);
    if (!swap || buffer.name === null) return 'e';
    const date = (time: number) => formatDate(this.process, time, '%a %b %e %H:%M:%S %Y');
    const running = isEdited(this.process, swap);
    // Nothing is lost with it.
    if (!running && !swap.isModified) {
      OwnSwap.discard(this.process, swap.path);
      return 'e';
    }
    const name = swap.path.replace(/^.*\//, '');
    await this.display.write(
      `\x1b[H\x1b[2J${[...attention(this.process, swap, buffer.name, date), ''].join('\n')}\nSwap file "${name}" already exists!\n`,
    );
    const answers = `[O]pen Read-Only, (E)dit anyway, (R)ecover,${running ? '' : ' (D)elete it,'} (Q)uit, (A)bort: `;
    await this.display.write(`\x1b[32m${answers}\x1b[m`);
    for (;;) {
      const key = (await this.display.key())?.toLowerCase() ?? 'a';
      if (key === '<cr>') return 'o';
      if (key === '<esc>' || key === '<c-c>') return 'q';
      if (key === 'd' && !running) {
        OwnSwap.discard(this.process, swap.path);
        return 'e';
      }
      if ('oerqa'.includes(key) && key !== '') return key;
    }
  }

  async #recover(buffer: Buffer, swap = this.#swapsOf(buffer)[0]): Promise<void> {
    if (!swap) return;
    const text = buffer.document.lines.join('\n');
    if (swap.lines.join('\n') !== text) {
      const last = buffer.surface.lastLine();
      buffer.surface.replaceRange(
        swap.lines.join('\n'),
        { line: 0, ch: 0 },
        { line: last, ch: buffer.surface.getLine(last).length },
      );
      buffer.surface.setCursor(0, 0);
      this.editor.commit();
    }
    await this.tell([
      `Using swap file "${swap.path.replace(/^.*\//, '')}"`,
      swap.file === ''
        ? 'Original file "[No Name]"'
        : `"${swap.file}" ${this.editor.message.text.replace(/^"[^"]*" /, '')}`,
      'Recovery completed. You should check if everything is OK.',
      '(You might want to write out this file under another name',
      'and run diff with the original file to check for changes)',
      'You may want to delete the .swp file now.',
      '',
    ]);
  }

  // What commands need of the terminal.

  /** Shows what a command has to say: one line stays at the bottom, more have to be confirmed. */
  async tell(lines: readonly string[]): Promise<void> {
    if (lines.length === 1 && (lines[0] as string).length < this.display.columns) {
      this.editor.say(lines[0] as string);
      return;
    }
    this.editor.say('');
    await this.display.show(lines);
  }

  /** Asks at the bottom for one of the letters; Esc is the one for no. */
  async confirm(question: string, letters: string, above = ''): Promise<string> {
    await this.display.draw(this.editor);
    if (above !== '') await this.display.write(`\x1b[${this.display.rows};1H\x1b[K\x1b[37;41m${above}\x1b[m\n`);
    await this.display.write(`\x1b[${this.display.rows};1H\x1b[K\x1b[32m${question}\x1b[m`);
    for (;;) {
      const key = await this.display.key();
      if (key === null || key === '<Esc>' || key === '<C-c>') return letters.includes('q') ? 'q' : 'n';
      if (key !== '' && letters.includes(key)) return key;
    }
  }

  /** Runs a command in the terminal itself, or a shell; `input`: what it reads instead of keys. */
  async shell(command: string | null, input: string | null = null): Promise<void> {
    const { process, display } = this;
    const shell = process.env.SHELL ?? '/bin/sh';
    await display.leave();
    if (command !== null) await display.write(`:!${command}\n`);
    const given = input === null ? {} : { stdin: textInput(process, input) };
    const status = await process.run(command === null ? [shell] : [shell, '-c', command], given);
    if (command !== null && status !== 0) await display.write(`\nshell returned ${status}\n`);
    display.terminal.setRaw(true);
    if (command !== null) {
      await display.write('\n');
      await display.goOn();
    }
    await display.open();
    this.editor.say('');
  }

  async suspend(): Promise<void> {
    await this.display.close();
    boundProcess(this.process).group.signal('TSTP');
    await this.process.sleep(1);
    await this.display.open();
  }

  // Keys.

  /** Carries out a line of the `:` prompt. */
  async execute(line: string): Promise<void> {
    await this.carryOut(this, line);
  }

  async #run(line: string): Promise<void> {
    const { editor } = this;
    this.#hintAtHangul(line.charAt(0));
    editor.mention(`:${line}`);
    const echo = editor.message;
    try {
      await this.execute(line);
    } catch (error) {
      if (!(error instanceof ExError || error instanceof PatternLimitError)) throw error;
      const before = editor.message;
      editor.fail(error.message);
      const said = before === echo || before.text === '' ? [] : [before.text];
      if ((error instanceof ExError && error.waits) || said.length > 0) {
        await this.display.show([...said, `\x1b[37;41m${error.message}\x1b[m`]);
        editor.say('');
      }
    }
    editor.commit();
  }

  /** Types keys into the text, as `:normal` and macros do, to their end. */
  async play(text: string): Promise<void> {
    for (const key of vimKeys(text)) await this.press(key);
    if (this.editor.state.insertMode || this.editor.state.visualMode) await this.press('<Esc>');
  }

  async press(key: string): Promise<void> {
    const { editor } = this;
    const { recording, state } = editor;
    const wasInsert = state.insertMode;
    if (key.startsWith('paste:')) this.#paste(key.slice(6));
    else if (wasInsert) await insertKey(editor, key, () => this.display.key());
    else if (this.#isFree(state)) await this.#command(key);
    else this.#toEngine(key);
    if (recording && editor.recording === recording) recording.keys += rawKey(key);
    const now = editor.state;
    if (now.insertMode) editor.say('');
    else {
      editor.commit();
      if (wasInsert) {
        editor.say('');
        editor.buffer.swap?.keep(editor.buffer.document.lines, editor.buffer.document.isModified);
      }
    }
  }

  /** Whether a key begins a command, and isn't the character that one waits for. */
  #isFree(state: Editor['state']): boolean {
    return !state.expectLiteralNext && /^\d*$/.test(state.inputState.keyBuffer.join(''));
  }

  /** No command begins with Hangul. In text, a search or a file's name it may well be meant. */
  #hintAtHangul(command: string): void {
    if (hasHangul(command)) deviceOf(this.process.tty)?.hooks.offer?.({ why: 'keyboard', at: 'vi' });
  }

  async #command(key: string): Promise<void> {
    this.#hintAtHangul(key);

    const { editor } = this;
    const { inputState, visualMode } = editor.state;
    const isBare = inputState.operator === null || inputState.operator === undefined;
    if (key === '/' || key === '?') return this.#search(key);
    if (!isBare || !(SIGNS.includes(key) || key.startsWith('<'))) return this.#toEngine(key);
    const count = Number(inputState.keyBuffer.join('') || 0);
    switch (key) {
      case ':': {
        const start = visualMode ? "'<,'>" : count === 1 ? '.' : count > 1 ? `.,.+${count - 1}` : '';
        this.#toEngine('<Esc>');
        const line = await this.display.ask({
          sign: ':',
          start,
          history: this.#lines,
          complete: (text) => this.#complete(text),
        });
        editor.say('');
        if (line !== null) await this.#run(line);
        return;
      }
      case 'q':
        return this.#record();
      case '@':
        return this.#replay(Math.max(1, count));
      case 'Z': {
        const next = await this.display.key();
        if (next === 'Z') await this.#run('x');
        else if (next === 'Q') await this.#run('q!');
        return;
      }
      case '<C-g>':
        return this.#run('file');
      case '<C-l>':
        await this.display.write('\x1b[2J');
        return;
      case '<C-z>':
        return this.suspend();
      case '<C-c>': {
        this.#toEngine('<Esc>');
        const { isModified } = editor.buffer.document;
        const how = isModified ? ':qa!  and press <Enter> to abandon all changes and' : ':qa  and press <Enter> to';
        editor.say(`Type  ${how} exit Vim`);
        return;
      }
      case '<C-^>':
        return this.#run('e #');
    }
    this.#toEngine(key);
  }

  #toEngine(key: string): void {
    const { editor } = this;
    const { surface, buffer } = editor;
    const { document } = buffer;
    const [lines, version] = [document.lines.length, document.version];
    surface.travelled = undefined;
    editor.engine.multiSelectHandleKey(surface as never, key, 'user');
    if (surface.travelled !== undefined) {
      editor.say(this.#travelled(key));
      return;
    }
    if (document.version === version) return;
    const difference = document.lines.length - lines;
    if (document.isEmpty && difference <= 0 && !editor.state.insertMode) editor.say('--No lines in buffer--');
    else if (Math.abs(difference) > 2) editor.say(`${Math.abs(difference)} ${difference > 0 ? 'more' : 'fewer'} lines`);
    if (buffer.isReadOnly && !buffer.warned) {
      buffer.warned = true;
      editor.fail('W10: Warning: Changing a readonly file');
    }
  }

  /** What undo and redo say. */
  #travelled(key: string): string {
    const { travelled } = this.editor.surface;
    const isUndo = key !== '<C-r>';
    if (!travelled) return `Already at ${isUndo ? 'oldest' : 'newest'} change`;
    const { lines, changes, number, at } = travelled;
    const count = Math.abs(lines) || changes;
    const what =
      lines === 0
        ? count === 1
          ? 'change'
          : 'changes'
        : lines > 0
          ? count === 1
            ? 'more line'
            : 'more lines'
          : count === 1
            ? 'line less'
            : 'fewer lines';
    const { world } = this.process;
    const seconds = Math.floor((world.epoch + world.now) / 1000) - at;
    const when =
      seconds < 100
        ? `${seconds} second${seconds === 1 ? '' : 's'} ago`
        : formatDate(this.process, at * 1000, '%H:%M:%S');
    return `${count} ${what}; ${isUndo ? 'before' : 'after'} #${number}  ${when}`;
  }

  async #search(sign: string): Promise<void> {
    const { editor } = this;
    const text = await this.display.ask({ sign, history: this.#searches });
    editor.say('');
    if (text === null) {
      this.#toEngine('<Esc>');
      return;
    }
    editor.searchesForward = sign === '/';
    const source = text.replace(sign === '/' ? /(?<!\\)\/[^/]*$/ : /(?<!\\)\?[^?]*$/, '').replaceAll(`\\${sign}`, sign);
    if (source !== '' && !editor.setPattern(source)) return;
    this.#toEngine('<Search>');
  }

  /** `q` and a register: keys are recorded until the next `q`. */
  async #record(): Promise<void> {
    const { editor } = this;
    const { recording } = editor;
    if (recording) {
      editor.recording = null;
      editor.engine.getRegisterController().getRegister(recording.name).setText(recording.keys, false, false);
      return;
    }
    const name = await this.display.key();
    if (name && /^[a-zA-Z0-9"]$/.test(name)) editor.recording = { name, keys: '' };
    editor.say('');
  }

  async #replay(times: number): Promise<void> {
    const { editor } = this;
    const typed = await this.display.key();
    const name = typed === '@' ? this.#lastMacro : typed;
    if (name === ':') {
      const line = this.#lines.at(-1);
      if (line !== undefined) await this.#run(line);
      return;
    }
    if (!name || !/^[a-zA-Z0-9"]$/.test(name)) {
      if (typed === '@') editor.fail('E748: No previously used register');
      return;
    }
    this.#lastMacro = name;
    const keys = vimKeys(editor.engine.getRegisterController().getRegister(name).toString());
    this.display.type(keys, times);
  }

  #paste(text: string): void {
    const { editor } = this;
    const { insertMode } = editor.state;
    if (!insertMode) this.#toEngine('i');
    editor.surface.replaceSelection(text);
    if (!insertMode) this.#toEngine('<Esc>');
  }

  /** Tab at the `:` prompt: the name of a file. */
  #complete(text: string): string | null {
    const [, before = '', directory = '', start = ''] = /^(.*\s)((?:[^\s/]*\/)*)([^\s/]*)$/.exec(text) ?? [];
    if (before === '') return null;
    const inode = lookup(this.process.machine, normalizePath(directory || '.', this.process.cwd));
    if (inode?.kind !== 'directory') return null;
    const names = Object.keys(inode.entries).filter(
      (name) => name.startsWith(start) && (start !== '' || !name.startsWith('.')),
    );
    const [first] = names.sort();
    if (first === undefined) return null;
    return `${before}${directory}${first}${entryOf(inode.entries, first)?.kind === 'directory' ? '/' : ''}`;
  }
}
