import { characterWidth } from '../../shell/readline/width';

/** One screen cell. `text` is empty in the second half of a wide character. `style` holds the SGR escape sequences. */
export interface Cell {
  readonly text: string;
  readonly style: string;
}

export const BLANK: Cell = { text: ' ', style: '' };
const HISTORY_MAX = 2_000;
const TOKEN = /\x1b\[([?>]?[\d;]*) ?([@-~])|\x1b\][^\x07]*\x07|\x1b\(.|\x1b.|[\s\S]/gu;

export const rowText = (row: readonly Cell[]) =>
  row
    .map(({ text }) => text)
    .join('')
    .trimEnd();

/** A terminal's screen contents. It emulates the part of a VT100 that the simulated programs use. */
export class Screen {
  rows: Cell[][];
  /** The scrollback, oldest row first. */
  readonly history: Cell[][] = [];
  row = 0;
  column = 0;
  /** The enabled private modes: `?25` shows the cursor, `?2004` is bracketed paste. */
  readonly modes = new Set(['?25']);
  #style = '';
  #other: { rows: Cell[][]; row: number; column: number } | null = null;

  constructor(
    public width: number,
    public height: number,
  ) {
    this.rows = this.#blank();
  }

  #blank(): Cell[][] {
    return Array.from({ length: this.height }, () => []);
  }

  /** Resizes the screen and keeps the cursor's row visible. Rows are not rewrapped. */
  resize(width: number, height: number): void {
    [this.width, this.height] = [width, height];
    for (; this.row >= height; this.row--) this.#scroll();
    this.rows = this.#blank().map((empty, at) => this.rows[at] ?? empty);
    this.column = Math.min(this.column, width);
  }

  write(text: string): void {
    for (const [part, parameters, final] of text.matchAll(TOKEN)) {
      if (final !== undefined) this.#control(final, parameters ?? '');
      else if (part === '\r') this.column = 0;
      else if (part === '\n') this.#feed();
      else if (part === '\b') this.#go(this.row, this.column - 1);
      else if (part === '\t') this.#go(this.row, (this.column | 7) + 1);
      else if (part >= ' ') this.#put(part);
    }
  }

  #go(row: number, column: number): void {
    this.row = Math.max(0, Math.min(row, this.height - 1));
    this.column = Math.max(0, Math.min(column, this.width - 1));
  }

  #put(text: string): void {
    const width = characterWidth(text);
    if (this.column + width > this.width) {
      this.column = 0;
      this.#feed();
    }
    const row = this.rows[this.row] as Cell[];
    while (row.length < this.column) row.push(BLANK);
    for (let half = 0; half < width; half++) row[this.column++] = { text: half ? '' : text, style: this.#style };
  }

  #feed(): void {
    if (this.row < this.height - 1) this.row++;
    else this.#scroll();
  }

  #scroll(): void {
    const top = this.rows.shift() ?? [];
    this.rows.push([]);
    if (!this.#other && this.history.push(top) > HISTORY_MAX) this.history.shift();
  }

  #control(final: string, parameters: string): void {
    const [first = 0, second = 0] = parameters.split(';').map(Number);
    const { row, column } = this;
    const count = first || 1;
    if (final === 'm') this.#style = /^0*$/.test(parameters) ? '' : `${this.#style}\x1b[${parameters}m`;
    else if (final === 'H') this.#go(first - 1, second - 1);
    else if (final === 'A' || final === 'B') this.#go(row + (final === 'A' ? -count : count), column);
    else if (final === 'C' || final === 'D') this.#go(row, column + (final === 'D' ? -count : count));
    else if (final === 'G') this.#go(row, count - 1);
    else if (final === 'J' && first === 3) this.history.length = 0;
    else if (final === 'J' && first === 2) this.rows = this.#blank();
    else if (final === 'J' || final === 'K') {
      this.rows[row]?.splice(first === 2 ? 0 : column);
      if (final === 'J') for (const below of this.rows.slice(row + 1)) below.length = 0;
    } else if (parameters === '?1049') this.#alternate(final === 'h');
    else if (final === 'h') this.modes.add(parameters);
    else if (final === 'l') this.modes.delete(parameters);
  }

  #alternate(on: boolean): void {
    const { rows, row, column } = this;
    if (on) [this.#other, this.rows] = [this.#other ?? { rows, row, column }, this.#blank()];
    else if (this.#other) {
      ({ rows: this.rows, row: this.row, column: this.column } = this.#other);
      this.#other = null;
      this.resize(this.width, this.height);
    }
  }

  get lines(): string[] {
    return this.rows.map(rowText);
  }

  get last(): string {
    return this.lines.at(-1) ?? '';
  }
}
