import { entryOf } from '../../../../kernel/records';
import { exists, FileError, normalizePath } from '../../../../machine/files';
import { quoteIfNeeded } from '../../../../shell/bash/quote';
import { boundProcess } from '../../../../shell/bound';
import { openInput } from '../../../../shell/openpath';
import type { Input, Process } from '../../../../shell/process';
import type { RecoveryFile } from '../../../../shell/running';
import { isTerminalTty, type TerminalTty } from '../../../../shell/terminaltty';
import { harmless, optionList } from '../../../kit/options';
import { program } from '../../../kit/program';
import { Document, type Place } from '../vi/document';
import { decode, encode, isWritable, PLAIN, readText, writeText } from '../vi/file';
import { rawKey, typedText, vimKeys } from '../vi/keys';
import { type Help, MAIN, paint, shownLine } from './screen';

const ASKING: Help = [
  ['^G', 'Help'],
  ['^C', 'Cancel'],
];
const YES_OR_NO: Help = [
  [' Y', 'Yes'],
  [' N', 'No'],
  ['^C', 'Cancel'],
];

const plural = (count: number) => `${count} line${count === 1 ? '' : 's'}`;

/** One text that is edited with nano. */
class Nano {
  readonly #document = new Document();
  #format = PLAIN;
  #cursor: Place = { line: 0, ch: 0 };
  #top = 0;
  #message = '';
  #cut: string[] = [];
  #cutBefore = false;
  #sought = '';
  #queue: string[] = [];

  constructor(
    readonly process: Process,
    readonly terminal: TerminalTty,
    readonly keys: Input,
    public name: string,
    readonly wishes: {
      readonly isView: boolean;
      readonly isNumbered: boolean;
      readonly indents: boolean;
      readonly backs: boolean;
    },
  ) {}

  open(): void {
    if (this.name === '') return;
    const read = readText(this.process, this.name);
    if (!(read instanceof FileError)) {
      this.#format = read.format;
      this.#document.load(read.lines);
      const converted = read.format.dos ? ' (Converted from DOS format)' : '';
      this.#message = `Read ${plural(read.lines.length)}${converted}`;
      const path = normalizePath(this.name, this.process.cwd);
      if (!this.wishes.isView && !isWritable(this.process, path)) this.#message = `File '${this.name}' is unwritable`;
    } else if (read.code === 'ENOENT') this.#message = 'New File';
    else if (read.code === 'EISDIR') {
      this.#message = `"${this.name}" is a directory`;
      this.name = '';
    } else {
      this.#message = `Error reading ${this.name}: ${read.text}`;
      this.name = '';
    }
  }

  goTo(line: number, column = 1): void {
    this.#cursor = this.#document.clip({ line: line - 1, ch: column - 1 });
    this.#top = Math.max(0, this.#cursor.line - Math.floor(this.#height / 2));
  }

  get #height(): number {
    return Math.max(1, this.terminal.rows - 4);
  }

  get #line(): string {
    return this.#document.lines[this.#cursor.line] ?? '';
  }

  async #draw(asked: string | null = null, help: Help = MAIN): Promise<void> {
    const { line } = this.#cursor;
    if (line < this.#top || line >= this.#top + this.#height) {
      const last = Math.max(0, this.#document.lines.length - 1);
      this.#top = Math.max(0, Math.min(last, line - Math.floor(this.#height / 2)));
    }
    await this.process.stdout.write(
      paint({
        columns: this.terminal.columns,
        rows: this.terminal.rows,
        name: this.name,
        isModified: this.#document.isModified,
        isView: this.wishes.isView,
        isNumbered: this.wishes.isNumbered,
        lines: this.#document.lines,
        top: this.#top,
        cursor: this.#cursor,
        message: this.#message,
        asked,
        help,
      }),
    );
  }

  async #key(): Promise<string | null> {
    while (this.#queue.length === 0) {
      const data = await this.keys.read();
      if (data === null) return null;
      this.#queue.push(...vimKeys(data));
      if (this.#queue.length === 0) return '';
    }
    return this.#queue.shift() as string;
  }

  /** An answer typed at the bottom; null when it was cancelled. */
  async #ask(question: string, start = ''): Promise<string | null> {
    let text = start;
    for (;;) {
      await this.#draw(`${question}: ${text}`, ASKING);
      const key = await this.#key();
      if (key === null || key === '<C-c>') {
        this.#message = 'Cancelled';
        return null;
      }
      if (key === '<CR>') return text;
      if (key === '<BS>') text = [...text].slice(0, -1).join('');
      else if (key === '<C-u>') text = '';
      else if (!/^<.+>$/.test(key)) text += key;
    }
  }

  async #yesOrNo(question: string): Promise<'y' | 'n' | null> {
    for (;;) {
      await this.#draw(question, YES_OR_NO);
      const key = (await this.#key())?.toLowerCase();
      if (key === 'y' || key === 'n') return key;
      if (key === undefined || key === '<c-c>') {
        this.#message = 'Cancelled';
        return null;
      }
    }
  }

  #encoded(): { lines: readonly string[]; content: string } {
    const all = this.#document.isEmpty ? [] : this.#document.lines;
    const lines = all.at(-1) === '' && all.length > 1 ? all.slice(0, -1) : all;
    return { lines, content: encode(lines, { ...this.#format, encoding: 'utf-8', endOfLine: true }) ?? '' };
  }

  /** On a hang-up, a changed text goes to NAME.save, or NAME.save.1 and so on if that exists. */
  recoveryFiles(): RecoveryFile[] {
    if (!this.#document.isModified) return [];

    const { machine, cwd } = this.process;
    const first = normalizePath(`${this.name || 'nano'}.save`, cwd);
    let path = first;
    for (let number = 1; exists(machine, path); number++) path = `${first}.${number}`;

    return [{ path, content: this.#encoded().content, isModified: true, command: `nano ${quoteIfNeeded(path)}` }];
  }

  /** Asks for the name and writes. False: it wasn't written. */
  async #write(): Promise<boolean> {
    const name = await this.#ask('File Name to Write', this.name);
    if (name === null || name === '') {
      this.#message = 'Cancelled';
      return false;
    }
    const path = normalizePath(name, this.process.cwd);
    if (name !== this.name && !(readText(this.process, name) instanceof FileError)) {
      if ((await this.#yesOrNo(`File "${name}" exists; OVERWRITE? `)) !== 'y') return false;
    }
    const { lines, content } = this.#encoded();
    const before = this.wishes.backs ? readText(this.process, name) : null;
    if (before && !(before instanceof FileError)) {
      writeText(this.process, `${path}~`, encode(before.lines, before.format) ?? '');
    }
    const error = writeText(this.process, path, content);
    if (error) {
      this.#message = `Error writing ${name}: ${error.text}`;
      return false;
    }
    this.name = name;
    this.#document.saved = this.#document.version;
    this.#message = `Wrote ${plural(lines.length)}`;
    return true;
  }

  async #readIn(): Promise<void> {
    const name = await this.#ask('File to insert [from ./]');
    if (!name) return;
    const read = readText(this.process, name);
    if (read instanceof FileError) {
      this.#message = read.code === 'ENOENT' ? `File "${name}" not found` : `Error reading ${name}: ${read.text}`;
      return;
    }
    this.#put(`${read.lines.join('\n')}\n`);
    this.#message = `Read ${plural(read.lines.length)}`;
  }

  async #search(): Promise<void> {
    const text = await this.#ask(this.#sought === '' ? 'Search' : `Search [${this.#sought}]`);
    if (text === null) return;
    this.#sought = text || this.#sought;
    this.#findNext();
  }

  #findNext(): boolean {
    const { lines } = this.#document;
    const { line, ch } = this.#cursor;
    const sought = this.#sought.toLowerCase();
    if (sought === '') {
      this.#message = 'No current search pattern';
      return false;
    }
    for (let by = 0; by <= lines.length; by++) {
      const at = (line + by) % lines.length;
      const found = (lines[at] as string).toLowerCase().indexOf(sought, by === 0 ? ch + 1 : 0);
      if (found < 0) continue;
      if (at < line || by === lines.length)
        this.#message = at === line && found === ch ? 'This is the only occurrence' : 'Search Wrapped';
      this.#cursor = { line: at, ch: found };
      return true;
    }
    this.#message = `"${this.#sought}" not found`;
    return false;
  }

  async #replace(): Promise<void> {
    const what = await this.#ask('Search (to replace)');
    if (!what) return;
    const put = await this.#ask('Replace with');
    if (put === null) return;
    let [count, all] = [0, false];
    this.#sought = what;
    for (let line = 0, ch = 0; line < this.#document.lines.length;) {
      const found = (this.#document.lines[line] as string).toLowerCase().indexOf(what.toLowerCase(), ch);
      if (found < 0) {
        [line, ch] = [line + 1, 0];
        continue;
      }
      this.#cursor = { line, ch: found };
      ch = found + what.length;
      if (!all) {
        await this.#draw('Replace this instance? ', [...YES_OR_NO, [' A', 'All']]);
        const key = (await this.#key())?.toLowerCase();
        if (key === undefined || key === '<c-c>') break;
        all = key === 'a';
        if (key !== 'y' && !all) continue;
      }
      this.#document.replace({ line, ch: found }, { line, ch }, put);
      ch = found + put.length;
      count++;
    }
    this.#message = `Replaced ${count} occurrence${count === 1 ? '' : 's'}`;
  }

  #put(text: string): void {
    this.#cursor = this.#document.replace(this.#cursor, this.#cursor, text);
  }

  #cutLine(): void {
    const { line } = this.#cursor;
    const { lines } = this.#document;
    if (line === lines.length - 1 && this.#line === '') return;
    this.#cut = [...(this.#cutBefore ? this.#cut : []), this.#line];
    const end = line < lines.length - 1 ? { line: line + 1, ch: 0 } : { line, ch: this.#line.length };
    this.#document.replace({ line, ch: 0 }, end, '');
    this.#cursor = this.#document.clip({ line, ch: 0 });
  }

  #location(): string {
    const { lines } = this.#document;
    const { line, ch } = this.#cursor;
    const before = lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, ch);
    const all = lines.reduce((sum, text) => sum + text.length + 1, 0);
    const percent = (part: number, whole: number) => (whole === 0 ? 0 : Math.floor((100 * part) / whole));
    const column = (shownLine(this.#line).columns[ch] ?? 0) + 1;
    const width = shownLine(this.#line).cells.length + 1;
    return (
      `line ${line + 1}/${lines.length} (${percent(line + 1, lines.length)}%), ` +
      `col ${column}/${width} (${percent(column, width)}%), char ${before}/${all} (${percent(before, all)}%)`
    );
  }

  async #goToLine(): Promise<void> {
    const answer = await this.#ask('Enter line number, column number');
    if (answer === null) return;
    const [, line, column] = /^\s*(\d+)?(?:[,.]\s*(\d+))?\s*$/.exec(answer) ?? [];
    if (line === undefined && column === undefined) this.#message = 'Invalid line or column number';
    else this.goTo(Number(line ?? this.#cursor.line + 1), Number(column ?? 1));
  }

  #move(line: number, ch: number): void {
    if (ch < 0 && line > 0) this.#cursor = this.#document.clip({ line: line - 1, ch: Number.POSITIVE_INFINITY });
    else if (ch > this.#line.length && line === this.#cursor.line && line < this.#document.lines.length - 1) {
      this.#cursor = { line: line + 1, ch: 0 };
    } else
      this.#cursor = this.#document.clip({ line: Math.max(0, Math.min(line, this.#document.lines.length - 1)), ch });
  }

  #word(step: 1 | -1): void {
    const at = this.#line;
    const { line, ch } = this.#cursor;
    const match = step > 0 ? /^\w*\W*/.exec(at.slice(ch)) : /\w*\W*$/.exec(at.slice(0, ch));
    const length = match?.[0].length ?? 0;
    this.#move(line, length === 0 ? (step > 0 ? at.length + 1 : -1) : ch + step * length);
  }

  /** Carries out a key; true: nano ends. */
  async #obey(key: string): Promise<boolean> {
    const { line, ch } = this.#cursor;
    switch (key) {
      case '<C-x>': {
        if (!this.#document.isModified) return true;
        const answer = await this.#yesOrNo('Save modified buffer? ');
        return answer === 'n' || (answer === 'y' && (await this.#write()));
      }
      case '<C-o>':
        await this.#write();
        return false;
      case '<C-w>':
        await this.#search();
        return false;
      case '<C-c>':
        this.#message = this.#location();
        return false;
      case '<C-_>':
        await this.#goToLine();
        return false;
      case '<C-z>':
        this.#message = 'Suspension is not enabled';
        return false;
    }
    const move = entryOf(this.#moves, key);
    if (move) {
      move(line, ch);
      return false;
    }
    if (this.wishes.isView) {
      if (key !== '') this.#message = 'Key is invalid in view mode';
      return false;
    }
    if (key === '<C-r>') await this.#readIn();
    else if (key === '<C-\\>') await this.#replace();
    else if (key === '<C-k>') this.#cutLine();
    else if (key === '<C-u>') {
      if (this.#cut.length > 0) this.#put(`${this.#cut.join('\n')}\n`);
    } else if (key === '<BS>' || key === '<C-h>') {
      if (ch > 0) this.#cursor = this.#document.replace({ line, ch: ch - 1 }, { line, ch }, '');
      else if (line > 0) {
        const before = { line: line - 1, ch: (this.#document.lines[line - 1] as string).length };
        this.#cursor = this.#document.replace(before, { line, ch }, '');
      }
    } else if (key === '<Del>' || key === '<C-d>') {
      this.#document.replace(
        { line, ch },
        ch < this.#line.length ? { line, ch: ch + 1 } : { line: line + 1, ch: 0 },
        '',
      );
    } else {
      const text = typedText(key);
      if (text === '\n') this.#put(`\n${this.wishes.indents ? (/^\s*/.exec(this.#line)?.[0] ?? '') : ''}`);
      else if (text !== null) this.#put(text);
      else if (key === '<C-m>' || key === '<C-j>') this.#put('\n');
      else if (key !== '')
        this.#message = `Unbound key: ${rawKey(key).replace(/[\x00-\x1f]/, (c) => `^${String.fromCharCode(c.charCodeAt(0) + 64)}`)}`;
    }
    return false;
  }

  readonly #moves: Readonly<Record<string, (line: number, ch: number) => void>> = {
    '<Up>': (line, ch) => this.#move(line - 1, ch),
    '<C-p>': (line, ch) => this.#move(line - 1, ch),
    '<Down>': (line, ch) => this.#move(line + 1, Math.min(ch, this.#document.lines[line + 1]?.length ?? 0)),
    '<C-n>': (line, ch) => this.#move(line + 1, Math.min(ch, this.#document.lines[line + 1]?.length ?? 0)),
    '<Left>': (line, ch) => this.#move(line, ch - 1),
    '<C-b>': (line, ch) => this.#move(line, ch - 1),
    '<Right>': (line, ch) => this.#move(line, ch + 1),
    '<C-f>': (line, ch) => this.#move(line, ch + 1),
    '<C-Right>': () => this.#word(1),
    '<C-Left>': () => this.#word(-1),
    '<Home>': (line) => this.#move(line, 0),
    '<C-a>': (line) => this.#move(line, 0),
    '<End>': (line) => this.#move(line, this.#line.length),
    '<C-e>': (line) => this.#move(line, this.#line.length),
    '<PageDown>': (line) => this.#move(line + this.#height - 2, 0),
    '<C-v>': (line) => this.#move(line + this.#height - 2, 0),
    '<PageUp>': (line) => this.#move(line - this.#height + 2, 0),
    '<C-y>': (line) => this.#move(line - this.#height + 2, 0),
  };

  async run(): Promise<void> {
    for (;;) {
      if (this.#queue.length === 0) await this.#draw();
      const key = await this.#key();
      if (key === null) return;
      if (key === '<Esc>') {
        if (!this.#queue.length) continue;
        await this.#meta((await this.#key()) ?? '');
        continue;
      }
      if (key !== '') this.#message = '';
      const before = this.#document.version;
      if (await this.#obey(key)) return;
      this.#cutBefore = key === '<C-k>';
      if (this.#document.version !== before) this.#document.commit(0);
    }
  }

  /** What Alt and a letter do. */
  async #meta(key: string): Promise<void> {
    this.#message = '';
    if (key === 'u' || key === 'U') {
      const back = this.#document.undo();
      this.#message = back ? 'Undid edit' : 'Nothing to undo';
      if (back) this.#cursor = this.#document.clip(back.place);
    } else if (key === 'e' || key === 'E') {
      const again = this.#document.redo();
      this.#message = again ? 'Redid edit' : 'Nothing to redo';
      if (again) this.#cursor = this.#document.clip(again.place);
    } else if (key === 'w' || key === 'W') this.#findNext();
    else if (key === '6') {
      this.#cut = [this.#line];
      this.#move(this.#cursor.line + 1, 0);
    } else if (key === '\\') this.#move(0, 0);
    else if (key === '/') this.#move(this.#document.lines.length - 1, 0);
    else this.#message = `Unbound key: M-${key.toUpperCase()}`;
  }

  takeText(text: string): void {
    this.#document.load(decode(text).lines);
    this.#document.saved = -1;
  }
}

const VERSION = ' GNU nano, version 5.6.1\n';

/** nano 5.6.1. */
export const nano = program(
  {
    options: optionList(
      '-v, --view',
      '-l, --linenumbers',
      harmless('-w, --nowrap'),
      '-B, --backup',
      '-i, --autoindent',
      '-V, --version',
    ),
    answers: { version: VERSION },
  },
  async (process, options) => {
    const { running } = boundProcess(process);
    const terminal = running.tty;
    const isPiped = options.operands[0] === '-';
    if (!isTerminalTty(terminal) || !process.stdout.isTerminal || (!process.stdin.isTerminal && !isPiped)) {
      await process.stderr.write(
        process.stdin.isTerminal ? 'Error opening terminal: unknown.\n' : 'Standard input is not a terminal\n',
      );
      return 1;
    }
    const piped = isPiped ? await process.stdin.readAll() : null;
    const keys = await openInput(process, '/dev/tty');
    process.onSignal('WINCH', () => terminal.unread('\x1b[0R'));
    terminal.setRaw(true);
    await process.stdout.write('\x1b[?1049h');
    try {
      let place: RegExpExecArray | null = null;
      const files = options.operands.filter((word) => {
        const found = /^\+(\d*)(?:,(\d+))?$/.exec(word);
        place ??= found;
        return !found;
      });
      for (const name of files.length > 0 ? files : ['']) {
        const editor = new Nano(process, terminal, keys, isPiped ? '' : name, {
          isView: options.has('view'),
          isNumbered: options.has('linenumbers'),
          indents: options.has('autoindent'),
          backs: options.has('backup'),
        });
        if (piped === null) editor.open();
        else editor.takeText(piped);
        const [, line, column] = place ?? [];
        if (line) editor.goTo(Number(line), Number(column ?? 1));
        running.recoveryFiles = () => editor.recoveryFiles();
        await editor.run();
      }
    } finally {
      running.recoveryFiles = null;
      terminal.setRaw(false);
      keys.close();
    }
    await process.stdout.write(`\x1b[${terminal.rows};1H\x1b[K\x1b[?1049l`);
  },
);
