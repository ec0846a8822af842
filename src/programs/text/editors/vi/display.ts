import { BoundInput } from '../../../../shell/bound';
import type { Input, Process } from '../../../../shell/process';
import { characterWidth } from '../../../../shell/readline/width';
import type { TerminalTty } from '../../../../shell/terminaltty';
import { PatternLimitError } from '../../../../text/regex/limit';
import type { Buffer } from './buffer';
import type { Editor } from './editor';
import { vimKeys } from './keys';
import { draw, type Look } from './screen';
import { matchesIn } from './search';

const ERROR = '\x1b[37;41m';
const PLAIN = '\x1b[m';
const BOLD = '\x1b[1m';
const NUMBER = '\x1b[33m';
const GO_ON = 'Press ENTER or type command to continue';

/** A line that is typed at the bottom of the screen, with what was typed there before. */
export interface Asked {
  readonly sign: string;
  readonly start?: string;
  readonly history: string[];
  /** Completes the last word of a text; null: it can't. */
  complete?(text: string): string | null;
}

const MACRO_KEYS_PER_PAUSE = 1_000;
const WORK_PER_KEY = 100;

/** The terminal that an editor runs on: keys that come, rows that are drawn. */
export class Display {
  #queue: string[] = [];
  /** The running macros, the innermost last. `end` counts the keys of all repetitions. */
  #macros: { readonly keys: readonly string[]; readonly end: number; at: number }[] = [];
  #macroKeys = 0;
  /** What was drawn last. */
  #drawn: { buffer: Buffer; top: number; lines: number; message: Editor['message'] } | null = null;
  /** Text of a paste that hasn't ended yet. */
  #pasting: string | null = null;

  constructor(
    readonly process: Process,
    readonly terminal: TerminalTty,
    readonly keys: Input,
  ) {}

  get rows(): number {
    return Math.max(2, this.terminal.rows);
  }

  get columns(): number {
    return Math.max(2, this.terminal.columns);
  }

  async open(): Promise<void> {
    this.terminal.setRaw(true);
    await this.write('\x1b[?1049h\x1b[?2004h');
  }

  async close(): Promise<void> {
    await this.write(`\x1b[${this.rows};1H\x1b[K\x1b[?2004l\x1b[?1049l`);
    this.terminal.setRaw(false);
  }

  /** Shows what was on the terminal before the editor, without forgetting the text. */
  async leave(): Promise<void> {
    await this.write('\x1b[?2004l\x1b[?1049l');
    this.terminal.setRaw(false);
  }

  write(text: string): Promise<void> {
    return this.process.stdout.write(text);
  }

  get hasKeys(): boolean {
    return this.#macros.length > 0 || this.#queue.length > 0;
  }

  /** Keys that are taken before those of the user: a macro's. */
  type(keys: readonly string[], times = 1): void {
    if (keys.length > 0) this.#macros.push({ keys, end: times * keys.length, at: 0 });
  }

  /** A macro may call itself for ever. Ctrl-C ends it, and discards what was typed ahead. */
  async #pauseMacro(): Promise<void> {
    await this.process.compute(MACRO_KEYS_PER_PAUSE * WORK_PER_KEY);
    if (this.keys instanceof BoundInput && this.keys.file.readable()) this.#take((await this.keys.read()) ?? '\x03');

    const interrupt = this.#queue.indexOf('<C-c>');
    if (interrupt < 0) return;

    this.#macros = [];
    this.#queue.splice(0, interrupt + 1, '<Esc>');
  }

  /** The next key by its name, or `paste:` and a pasted text; null: nobody is there any more. */
  async key(): Promise<string | null> {
    if (this.#macros.length > 0 && ++this.#macroKeys % MACRO_KEYS_PER_PAUSE === 0) await this.#pauseMacro();

    const macro = this.#macros.at(-1);
    if (macro) {
      const key = macro.keys[macro.at++ % macro.keys.length] as string;
      if (macro.at === macro.end) this.#macros.pop();
      return key;
    }

    while (this.#queue.length === 0) {
      const data = await this.keys.read();
      if (data === null) return null;
      this.#take(data);
      // Something came that isn't a key, such as a new size of the window.
      if (this.#queue.length === 0 && this.#pasting === null) return '';
    }
    return this.#queue.shift() as string;
  }

  #take(data: string): void {
    const [before, ...rest] = data.split(this.#pasting === null ? '\x1b[200~' : '\x1b[201~');
    if (this.#pasting === null) this.#queue.push(...vimKeys(before as string));
    else this.#pasting += before;
    if (rest.length === 0) return;
    if (this.#pasting === null) this.#pasting = '';
    else {
      this.#queue.push(`paste:${this.#pasting.replace(/\r\n?/g, '\n')}`);
      this.#pasting = null;
    }
    this.#take(rest.join(this.#pasting === null ? '\x1b[201~' : '\x1b[200~'));
  }

  /** A line typed at the bottom; null when it was given up. */
  async ask({ sign, start = '', history, complete }: Asked): Promise<string | null> {
    let text = start;
    let behind = '';
    let at = history.length;
    for (;;) {
      const shown = sign + text;
      const width = [...shown].reduce((sum, character) => sum + characterWidth(character), 0);
      const row = this.rows - Math.floor(width / this.columns);
      await this.write(`\x1b[${row};1H\x1b[J${shown}${behind}\x1b[${this.rows};${(width % this.columns) + 1}H`);
      const key = await this.key();
      if (key === null || key === '<Esc>' || key === '<C-c>') return null;
      if (key === '<CR>') {
        const line = text + behind;
        if (line !== '' && history.at(-1) !== line) history.push(line);
        return line;
      }
      if (key === '<BS>') {
        if (text === '' && behind === '') return null;
        text = [...text].slice(0, -1).join('');
      } else if (key === '<C-u>') text = '';
      else if (key === '<C-w>') text = text.replace(/(\S|\s)?(?:\w+|[^\w\s]+)?\s*$/, '$1').replace(/^\S$/, '');
      else if (key === '<Tab>') text = complete?.(text) ?? text;
      else if (key === '<Left>' && text !== '') [text, behind] = [text.slice(0, -1), text.slice(-1) + behind];
      else if (key === '<Right>') [text, behind] = [text + behind.slice(0, 1), behind.slice(1)];
      else if (key === '<Home>' || key === '<C-b>') [text, behind] = ['', text + behind];
      else if (key === '<End>' || key === '<C-e>') [text, behind] = [text + behind, ''];
      else if (/^<(Up|Down|C-p|C-n)>$/.test(key)) {
        at = Math.max(0, Math.min(history.length, at + (/Up|C-p/.test(key) ? -1 : 1)));
        [text, behind] = [history[at] ?? start, ''];
      } else if (key.startsWith('paste:')) text += key.slice(6).replaceAll('\n', '\r');
      else if (!/^<.+>$/.test(key)) text += key;
    }
  }

  /** Shows lines below the text and waits until they were read. The next command, where one was begun at once. */
  async show(lines: readonly string[], above = ''): Promise<string> {
    const all = [...(above === '' ? [] : [above]), ...lines];
    await this.write(`\x1b[${this.rows};1H\x1b[K`);
    for (let from = 0; ;) {
      const upTo = from + this.rows - 1;
      await this.write(
        all
          .slice(from, upTo)
          .map((line) => `${line}\x1b[K\n`)
          .join(''),
      );
      if (upTo >= all.length) break;
      await this.write('\x1b[32m-- More --\x1b[m');
      const key = await this.key();
      await this.write('\r\x1b[K');
      if (key === null || key === 'q' || key === '<C-c>' || key === '<Esc>') break;
      from = key === '<CR>' || key === 'j' ? from + 1 : upTo;
      if (from !== upTo) {
        await this.write(`${all[upTo] ?? ''}\x1b[K\n`);
        from = upTo + 1;
      }
    }
    return this.goOn();
  }

  async goOn(): Promise<string> {
    await this.write(`\x1b[32m${GO_ON}\x1b[m\x1b[K`);
    const key = await this.key();
    if (key !== null && key !== '<CR>' && key !== '<Space>' && key !== ' ' && key !== '') this.type([key]);
    return key ?? '';
  }

  /** Draws the text, the message and the cursor. */
  async draw(editor: Editor): Promise<void> {
    const { buffer, viewport, options, state } = editor;
    viewport.height = this.rows - 1;
    const { lines } = buffer.document;
    const cursor = editor.cursor;
    const digits = Math.max(3, String(lines.length).length);
    const numbered = options.number || options.relativenumber;
    viewport.width = this.columns - (numbered ? digits + 1 : 0);
    const selections = state.visualMode ? editor.surface.listSelections() : [];
    const look = (line: number): Look => {
      const found = highlightsIn(editor, line);
      const selected = selections.flatMap(({ anchor, head }) => {
        const [from, to] = anchor.line < head.line || anchor.ch <= head.ch ? [anchor, head] : [head, anchor];
        const [start, end] = from.line <= to.line ? [from, to] : [to, from];
        if (line < start.line || line > end.line) return [];
        return [[line === start.line ? start.ch : 0, line === end.line ? end.ch : Number.POSITIVE_INFINITY] as const];
      });
      const within = (ranges: readonly (readonly [number, number])[], ch: number) =>
        ranges.some(([from, to]) => ch >= from && ch < to);
      return {
        width: this.columns,
        tabstop: options.tabstop,
        wrap: options.wrap,
        list: options.list,
        isSelected: (ch) => within(selected, ch),
        isFound: (ch) => within(found, ch),
      };
    };
    const head = (line: number) => {
      if (!numbered) return '';
      const number = options.relativenumber && line !== cursor.line ? Math.abs(line - cursor.line) : line + 1;
      return `${String(number).padStart(digits)} `;
    };
    const paint = () => draw({ lines, top: viewport.top, height: viewport.height, cursor, head, look });
    const margin = Math.min(options.scrolloff, Math.floor((viewport.height - 1) / 2));
    viewport.top = Math.max(0, Math.min(viewport.top, lines.length - 1));
    if (cursor.line - margin < viewport.top) {
      const isFar = viewport.top - cursor.line > viewport.height / 2;
      viewport.top = Math.max(0, isFar ? cursor.line - Math.floor(viewport.height / 2) : cursor.line - margin);
    }
    let drawn = paint();
    if (cursor.line - viewport.top > viewport.height * 1.5) {
      const middle = cursor.line - Math.floor((viewport.height - 1) / 2);
      viewport.top = Math.max(0, Math.min(middle, lines.length - viewport.height));
      drawn = paint();
    }
    const wanted = Math.min(lines.length - 1, cursor.line + margin);
    while ((!drawn.cursor || wanted >= viewport.top + drawn.whole) && viewport.top < cursor.line) {
      viewport.top++;
      drawn = paint();
    }
    this.#forget(editor);
    const rows = drawn.rows.map((row) => (numbered ? row.replace(/^\s*\d+ /, `${NUMBER}$&${PLAIN}`) : row));
    const place = drawn.cursor ?? { row: 0, column: 0 };
    const screen = rows.map((row) => `${row}\x1b[K\n`).join('');
    await this.write(
      `\x1b[?25l\x1b[H${screen}${this.#lastRow(editor, drawn.whole)}\x1b[${place.row + 1};${place.column + 1}H\x1b[?25h`,
    );
  }

  /** Rows that move take the message below them away, unless it came after them. */
  #forget(editor: Editor): void {
    const { buffer, viewport } = editor;
    const before = this.#drawn;
    const now = { buffer, top: viewport.top, lines: buffer.document.lines.length, message: editor.message };
    if (before?.buffer === buffer) {
      const by = Math.abs(now.top - before.top);
      const moves = now.lines !== before.lines || (by > 0 && by < viewport.height);
      if (moves && (now.message === before.message || now.message.passes)) editor.say('');
    }
    this.#drawn = { ...now, message: editor.message };
  }

  #lastRow(editor: Editor, whole: number): string {
    const { message, mode, options, recording } = editor;
    const record = recording ? `recording @${recording.name}` : '';
    const text = mode === '' || message.isError ? message.text : '';
    const shown = text === '' ? `${BOLD}${mode}${record}${PLAIN}` : text.slice(0, this.columns - 1);
    const left = text !== '' && message.isError ? `${ERROR}${shown}${PLAIN}` : shown;
    if (!options.ruler) return `${left}\x1b[K`;
    return `${left}\x1b[K\x1b[${this.rows};${Math.max(1, this.columns - 17)}H${this.#ruler(editor, whole)}`;
  }

  #ruler({ buffer, viewport, cursor }: Editor, whole: number): string {
    const { lines, isEmpty } = buffer.document;
    const line = lines[cursor.line] ?? '';
    const column = line === '' ? '0-1' : String(cursor.ch + 1);
    const above = viewport.top;
    const below = lines.length - above - whole;
    const where =
      above === 0
        ? below <= 0
          ? 'All'
          : 'Top'
        : below <= 0
          ? 'Bot'
          : `${Math.floor((above * 100) / (above + below))}%`;
    return `${isEmpty ? 0 : cursor.line + 1},${column}`.padEnd(14) + where;
  }
}

function highlightsIn(editor: Editor, line: number): [number, number][] {
  if (!editor.highlights || !editor.options.hlsearch || !editor.pattern) return [];

  try {
    return matchesIn(editor.buffer.document.lines, line, editor.pattern);
  } catch (error) {
    if (!(error instanceof PatternLimitError)) throw error;
    editor.highlights = false;
    return [];
  }
}
