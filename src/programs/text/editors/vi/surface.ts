import { entryOf } from '../../../../kernel/records';
import { type Document, isBefore, Mark, type Place, type Travelled } from './document';

/** How the key engine sees a place: it makes them itself. */
export class Pos implements Place {
  constructor(
    public line: number,
    public ch: number,
  ) {}
}

export interface Range {
  readonly anchor: Place;
  readonly head: Place;
}

const BRACKETS = ['()', '[]', '{}', '<>'];

type Handler = (...args: never[]) => void;

/** What is listened to: the editor itself, and the field that keys come from. */
export class Emitter {
  readonly #handlers = new Map<string, Handler[]>();
  on(type: string, handler: Handler): void {
    this.#handlers.set(type, [...this.of(type), handler]);
  }
  off(type: string, handler: Handler): void {
    this.#handlers.set(
      type,
      this.of(type).filter((each) => each !== handler),
    );
  }
  of(type: string): readonly Handler[] {
    return this.#handlers.get(type) ?? [];
  }
  signal(type: string, ...args: unknown[]): void {
    for (const handler of this.of(type)) (handler as (...args: unknown[]) => void)(...args);
  }
}

/** A line is so many "pixels" high for the key engine, which thinks in those of a browser. */
export const LINE = 20;

/** Which lines are on the screen. */
export interface Viewport {
  top: number;
  /** Lines that fit. */
  readonly height: number;
  readonly width: number;
}

export interface Settings {
  tabstop: number;
  shiftwidth: number;
  expandtab: boolean;
  autoindent: boolean;
  textwidth: number;
}

/**
 * The text and its selections as the key engine of `@replit/codemirror-vim` wants to have them: the interface of CodeMirror
 * 5, without a page.
 */
export class Surface extends Emitter {
  readonly state: { overwrite?: boolean; [name: string]: unknown } = {};
  readonly field = new Emitter();
  /** Present during an operation. The key engine keeps notes of its own in it. */
  curOp: object | null = null;
  /** What the last undo or redo did; null: there was nothing. Undefined: nothing was asked. */
  travelled: Travelled | null | undefined;
  #selections: Range[] = [{ anchor: new Pos(0, 0), head: new Pos(0, 0) }];
  #primary = 0;

  constructor(
    readonly document: Document,
    readonly viewport: Viewport,
    readonly settings: Settings,
  ) {
    super();
  }

  // What is where.

  firstLine = () => 0;
  lastLine = () => this.document.lines.length - 1;
  lineCount = () => this.document.lines.length;
  getLine = (line: number) => this.document.lines[line] ?? '';
  getRange = (from: Place, to: Place) => this.document.text(from, to);
  clipPos = (place: Place) => this.#at(place);
  getInputField = () => this.field;
  focus = () => undefined;
  getTokenTypeAt = () => '';

  #at(place: Place): Pos {
    const { line, ch } = this.document.clip(place);
    return new Pos(line, ch);
  }

  indexFromPos(place: Place): number {
    const { line, ch } = this.document.clip(place);
    return this.document.lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, ch);
  }

  posFromIndex(index: number): Pos {
    let left = index;
    for (const [line, text] of this.document.lines.entries()) {
      if (left <= text.length) return new Pos(line, left);
      left -= text.length + 1;
    }
    return this.#at({ line: this.lineCount(), ch: 0 });
  }

  getLastEditEnd = () => this.#at(this.document.lastEdit);

  // Selections.

  listSelections(): { anchor: Pos; head: Pos }[] {
    return this.#selections.map(({ anchor, head }) => ({ anchor: this.#at(anchor), head: this.#at(head) }));
  }

  getCursor(which: 'head' | 'anchor' | 'start' | 'end' = 'head'): Pos {
    const { anchor, head } = this.#selections[this.#primary] as Range;
    const [start, end] = isBefore(head, anchor) ? [head, anchor] : [anchor, head];
    return this.#at({ head, anchor, start, end }[which]);
  }

  setCursor(line: number | Place, ch = 0): void {
    const place = this.#at(typeof line === 'number' ? { line, ch } : line);
    this.#select([{ anchor: place, head: place }], 0);
  }

  setSelection = (anchor: Place, head: Place) => this.#select([{ anchor, head }], 0);
  setSelections = (ranges: readonly Range[], primary = 0) => this.#select(ranges, primary);

  #select(ranges: readonly Range[], primary: number): void {
    this.operation(() => {
      this.#selections = ranges.map(({ anchor, head }) => ({ anchor: this.#at(anchor), head: this.#at(head) }));
      this.#primary = Math.max(0, Math.min(primary, ranges.length - 1));
    });
  }

  getSelections = () => this.#selections.map(({ anchor, head }) => this.#textBetween(anchor, head));
  getSelection = () => this.getSelections().join('\n');
  somethingSelected = () =>
    this.#selections.some(({ anchor, head }) => isBefore(anchor, head) || isBefore(head, anchor));
  isInMultiSelectMode = () => this.#selections.length > 1;
  virtualSelectionMode = () => false;

  #textBetween(a: Place, b: Place): string {
    return isBefore(b, a) ? this.document.text(b, a) : this.document.text(a, b);
  }

  // Changes.

  replaceRange(text: string, from: Place, to: Place = from): void {
    this.operation(() => this.#replace(text, from, to, true));
  }

  #replace(text: string, from: Place, to: Place, staysBefore: boolean): Pos {
    const { document } = this;
    const ends = this.#selections.flatMap(({ anchor, head }) => [anchor, head]);
    const marks = ends.map((place) => new Mark(place, staysBefore));
    for (const mark of marks) document.marks.add(mark);
    const end = document.replace(from, to, text);
    for (const mark of marks) document.marks.delete(mark);
    const placeOf = (at: number) => this.#at(marks[at]?.place ?? this.#at(from));
    this.#selections = this.#selections.map((_, at) => ({ anchor: placeOf(2 * at), head: placeOf(2 * at + 1) }));
    this.signal('change', this, { text: text.split('\n') });
    return this.#at(end);
  }

  replaceSelection(text: string): void {
    this.replaceSelections(this.#selections.map(() => text));
  }

  replaceSelections(texts: readonly string[]): void {
    // From the last to the first, so that the places of those to come stay right.
    const order = this.#selections
      .map((range, at) => ({ ...range, at }))
      .sort((a, b) => (isBefore(a.anchor, b.anchor) ? 1 : -1));
    this.operation(() => {
      const after: { at: number; mark: Mark }[] = [];
      for (const { anchor, head, at } of order) {
        const end = this.#replace(texts[at] ?? '', anchor, head, true);
        const mark = new Mark(end, false);
        this.document.marks.add(mark);
        after.push({ at, mark });
      }
      const ranges = after
        .sort((a, b) => a.at - b.at)
        .map(({ mark }) => ({ anchor: this.#at(mark.place ?? { line: 0, ch: 0 }) }));
      for (const { mark } of after) this.document.marks.delete(mark);
      this.#select(
        ranges.map(({ anchor }) => ({ anchor, head: anchor })),
        this.#primary,
      );
    });
  }

  /** Backspace in insert mode. */
  deleteBefore(): void {
    const { line, ch } = this.getCursor();
    if (ch > 0) {
      const low = this.getLine(line).charCodeAt(ch - 1);
      const isPair =
        ch > 1 && low >= 0xdc00 && low <= 0xdfff && /[\ud800-\udbff]/.test(this.getLine(line)[ch - 2] ?? '');
      this.replaceRange('', new Pos(line, ch - (isPair ? 2 : 1)), new Pos(line, ch));
    } else if (line > 0) this.replaceRange('', new Pos(line - 1, this.getLine(line - 1).length), new Pos(line, 0));
  }

  deleteAfter(): void {
    const { line, ch } = this.getCursor();
    const isLast = ch >= this.getLine(line).length;
    this.replaceRange('', new Pos(line, ch), isLast ? new Pos(line + 1, 0) : new Pos(line, ch + 1));
  }

  newLine(): void {
    const { line, ch } = this.getCursor();
    const indent = this.settings.autoindent ? (/^\s*/.exec(this.getLine(line).slice(0, ch))?.[0] ?? '') : '';
    this.replaceSelection(`\n${indent}`);
  }

  toggleOverwrite(on: boolean): void {
    this.state.overwrite = on;
  }

  #shift(line: number, right: boolean): void {
    const { shiftwidth, tabstop, expandtab } = this.settings;
    const text = this.getLine(line);
    const white = /^\s*/.exec(text)?.[0] ?? '';
    const width = [...white].reduce((at, space) => (space === '\t' ? at + tabstop - (at % tabstop) : at + 1), 0);
    const by = shiftwidth || tabstop;
    if (text === '') return;
    const wanted = Math.max(0, right ? width + by : width - by);
    const indent = expandtab
      ? ' '.repeat(wanted)
      : '\t'.repeat(Math.floor(wanted / tabstop)) + ' '.repeat(wanted % tabstop);
    this.replaceRange(indent, new Pos(line, 0), new Pos(line, white.length));
  }

  indentLine = (line: number, right = true) => this.#shift(line, right);

  shiftLines(from: number, to: number, right: boolean): void {
    for (let line = from; line <= to; line++) this.#shift(line, right);
  }

  // Marks and searches.

  setBookmark(place: Place, { insertLeft = false } = {}) {
    const mark = new Mark(this.#at(place), !insertLeft);
    this.document.marks.add(mark);
    return {
      find: () => (mark.place ? this.#at(mark.place) : null),
      clear: () => this.document.marks.delete(mark),
    };
  }

  /** The bracket that belongs to the one at or behind a place. */
  findMatchingBracket(place: Place): { to: Pos | undefined } {
    const bracket = this.getLine(place.line)[place.ch] ?? '';
    const pair = BRACKETS.find((each) => [...each].includes(bracket));
    if (!pair) return { to: undefined };
    const forward = pair.startsWith(bracket);
    return { to: this.#unpaired(new Pos(place.line, place.ch + (forward ? 1 : -1)), forward, [pair]) };
  }

  /** Finds where the text, read from a place, has left more brackets than it has entered. */
  #unpaired(from: Place, forward: boolean, pairs: readonly string[]): Pos | undefined {
    let balance = 0;
    for (const { character, at } of this.#characters(from, forward)) {
      if (pairs.some(([opening]) => character === opening)) balance++;
      if (pairs.some(([, closing]) => character === closing)) balance--;
      if (balance === (forward ? -1 : 1)) return at;
    }
    return undefined;
  }

  *#characters(from: Place, forward: boolean): Generator<{ character: string; at: Pos }> {
    const step = forward ? 1 : -1;
    for (let { line, ch } = from; line >= 0 && line <= this.lastLine();) {
      const text = this.getLine(line);
      for (; ch >= 0 && ch < text.length; ch += step) yield { character: text[ch] as string, at: new Pos(line, ch) };
      line += step;
      ch = forward ? 0 : this.getLine(line).length - 1;
    }
  }

  /** The next bracket without its partner between: what a text object begins or ends with. */
  scanForBracket(place: Place, direction: 1 | -1, _style: unknown, { bracketRegex }: { bracketRegex: RegExp }) {
    const forward = direction > 0;
    const kinds = BRACKETS.filter((pair) => bracketRegex.test(pair));
    const pos = this.#unpaired(forward ? place : new Pos(place.line, place.ch - 1), forward, kinds);
    return pos && { pos, ch: this.getLine(pos.line).charAt(pos.ch) };
  }

  /** Only asked for the next single character of a text object. */
  getSearchCursor(pattern: RegExp, place: Place) {
    let found: Pos | undefined;
    return {
      find: () => {
        const from = found ? { line: found.line, ch: found.ch + 1 } : place;
        found = undefined;
        for (let { line, ch } = from; line <= this.lastLine() && !found; line++, ch = 0) {
          const at = this.getLine(line).slice(ch).search(pattern);
          if (at >= 0) found = new Pos(line, ch + at);
        }
        return found !== undefined;
      },
      from: () => found,
      to: () => found && new Pos(found.line, found.ch + 1),
    };
  }

  // The screen.

  defaultTextHeight = () => LINE;
  charCoords = (place: Place) => ({
    left: place.ch % this.viewport.width,
    top: place.line * LINE,
    bottom: (place.line + 1) * LINE,
  });
  coordsChar = ({ top }: { top: number }) => this.#at({ line: Math.floor(top / LINE), ch: 0 });
  getScrollInfo = () => ({
    left: 0,
    top: this.viewport.top * LINE,
    height: this.lineCount() * LINE,
    width: this.viewport.width,
    clientHeight: this.viewport.height * LINE,
    clientWidth: this.viewport.width,
  });
  scrollTo(_x: number | null, y: number | null): void {
    if (y !== null) this.viewport.top = Math.max(0, Math.min(this.lastLine(), Math.floor(y / LINE)));
  }
  scrollIntoView = () => undefined;

  /** Up and down by rows of the screen: a long line has several. */
  findPosV(from: Place, rows: number, _unit: string, column = 0): Place & { hitSide?: boolean } {
    const { width } = this.viewport;
    const rowsOf = (line: number) => Math.max(1, Math.ceil(this.getLine(line).length / width));
    let [line, row] = [from.line, Math.floor(from.ch / width)];
    for (let left = Math.abs(rows); left > 0; left--) {
      if (rows > 0) {
        if (row + 1 < rowsOf(line)) row++;
        else if (line < this.lastLine()) [line, row] = [line + 1, 0];
        else return Object.assign(this.#at(from), { hitSide: true });
      } else if (row > 0) row--;
      else if (line > 0) [line, row] = [line - 1, rowsOf(line - 1) - 1];
      else return Object.assign(this.#at(from), { hitSide: true });
    }
    return new Pos(line, Math.min(row * width + Math.max(0, column), Math.max(0, this.getLine(line).length)));
  }

  execCommand(name: string): void {
    const { line, ch } = this.getCursor();
    const start = ch - (ch % this.viewport.width);
    if (name === 'goLineLeft') this.setCursor(line, start);
    if (name === 'goLineRight')
      this.setCursor(line, Math.min(start + this.viewport.width, this.getLine(line).length) - 1);
  }

  // Options and operations.

  setOption = () => undefined;
  getOption(name: string): unknown {
    const { tabstop, shiftwidth, expandtab, textwidth } = this.settings;
    const options: Readonly<Record<string, unknown>> = {
      firstLineNumber: 1,
      tabSize: tabstop,
      indentUnit: shiftwidth || tabstop,
      indentWithTabs: !expandtab,
      readOnly: false,
      textwidth,
    };
    return entryOf(options, name);
  }

  /** Runs edits as one. Every edit and move replaces the selections, which tells whether there is activity to report. */
  operation<T>(run: () => T): T {
    if (this.curOp) return run();
    const before = this.#selections;
    this.curOp = {};
    try {
      const result = run();
      if (this.#selections !== before) this.signal('cursorActivity', this);
      return result;
    } finally {
      this.curOp = null;
    }
  }

  undo(): void {
    this.#travel(this.document.undo());
  }

  redo(): void {
    this.#travel(this.document.redo());
  }

  #travel(travelled: Travelled | null): void {
    this.travelled = travelled;
    if (travelled) this.setCursor(travelled.place);
  }
}
