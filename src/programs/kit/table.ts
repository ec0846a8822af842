import { cut, displayWidth, ellipsize, fill } from './width';
import { fold, wrap } from './wrap';

/** A table column. Widths are in terminal cells, and the default alignment is left. */
export interface Column {
  readonly heading: string;
  readonly align?: 'left' | 'right';
  /** A fixed width. By default the column fits its contents, within `minWidth` and `maxWidth`. */
  readonly width?: number;
  readonly minWidth?: number;
  readonly maxWidth?: number;
  /**
   * How to handle text that is wider than the column. If set, the column also shrinks to fit a narrow terminal. By
   * default the text pushes the following columns to the right.
   */
  readonly overflow?: 'cut' | 'ellipsize' | 'wrap' | 'fold';
  /** Omits the separator before this column. */
  readonly joined?: boolean;
}

/** How a tool draws its tables. */
export interface TableStyle {
  readonly start?: string;
  readonly between: string;
  readonly end?: string;
  /**
   * Padding of the last column. `open` (default): only if right-aligned. `filled`: always. `trimmed`: trailing spaces
   * are removed.
   */
  readonly last?: 'open' | 'filled' | 'trimmed';
  /** The placeholder for an empty cell. */
  readonly empty?: string;
  /** Builds the rule under the headings. A `boxed` table also has it at the top and bottom. */
  readonly rule?: (widths: readonly number[]) => string;
  readonly boxed?: boolean;
  /** Whether headings count towards column widths even when they are hidden. */
  readonly headingsCount?: boolean;
}

export interface TableOptions {
  /** Whether to print the headings. Defaults to true. */
  readonly headings?: boolean;
  /** The terminal's width. Columns with `overflow` shrink until a line fits. Unlimited by default. */
  readonly width?: number;
}

type Cells = readonly string[];

const PARTS: Readonly<Record<NonNullable<Column['overflow']>, (text: string, width: number) => string[]>> = {
  cut: (text, width) => [cut(text, width)],
  ellipsize: (text, width) => [ellipsize(text, width)],
  wrap,
  fold,
};

/** Narrows the widest shrinkable columns by `excess` cells in total, or as far as their minimums allow. */
function shrinkColumns(columns: readonly Column[], widths: number[], excess: number): void {
  for (let left = excess; left > 0; left--) {
    let widest = -1;
    for (const [at, column] of columns.entries()) {
      const width = widths[at] ?? 0;
      if (column.overflow && width > Math.max(1, column.width ?? column.minWidth ?? 0) && width > (widths[widest] ?? 0))
        widest = at;
    }
    if (widest < 0) return;
    widths[widest] = (widths[widest] ?? 0) - 1;
  }
}

/** Formats a table as lines without newlines. A string in `columns` is shorthand for `{ heading }`. */
export function tableLines(
  style: TableStyle,
  columns: readonly (Column | string)[],
  rows: readonly Cells[],
  options: TableOptions = {},
): string[] {
  const all = columns.map((column) => (typeof column === 'string' ? { heading: column } : column));
  const shown = rows.map((row) => all.map((_, at) => row[at] || (style.empty ?? '')));
  const headings = all.map(({ heading }) => heading);
  const headed = options.headings ?? true;
  const measured = headed || style.headingsCount ? [headings, ...shown] : shown;
  const widths = all.map(({ width, minWidth = width ?? 0, maxWidth = width ?? Number.POSITIVE_INFINITY }, at) =>
    Math.min(
      maxWidth,
      measured.reduce((width, row) => Math.max(width, displayWidth(row[at] ?? '')), minWidth),
    ),
  );
  const { start = '', between, end = '', last = 'open' } = style;
  if (options.width !== undefined) {
    const gaps = all.filter((column, at) => at > 0 && !column.joined).length * between.length;
    const total = widths.reduce((sum, width) => sum + width, start.length + gaps + end.length);
    shrinkColumns(all, widths, total - options.width);
  }

  const line = (cells: Cells): string => {
    let text = start;
    for (const [at, column] of all.entries()) {
      if (at > 0 && !column.joined) text += between;
      const open = last !== 'filled' && at === all.length - 1 && column.align !== 'right';
      text += open ? (cells[at] ?? '') : fill(cells[at] ?? '', widths[at] ?? 0, column.align);
    }
    return last === 'trimmed' ? text.trimEnd() : text + end;
  };
  const lines = (cells: Cells): string[] => {
    const parts = all.map(({ overflow }, at) => {
      const cell = cells[at] ?? '';
      return overflow ? PARTS[overflow](cell, widths[at] ?? 0) : [cell];
    });
    const height = Math.max(...parts.map((part) => part.length));
    return Array.from({ length: height }, (_, row) => line(parts.map((part) => part[row] ?? '')));
  };

  const rule = style.rule ? [style.rule(widths)] : [];
  const edge = style.boxed ? rule : [];
  const head = headed ? [...lines(headings), ...rule] : [];
  return [...edge, ...head, ...shown.flatMap(lines), ...edge];
}

/** Formats a table as text in which every line ends with a newline. */
export function table(
  style: TableStyle,
  columns: readonly (Column | string)[],
  rows: readonly Cells[],
  options: TableOptions = {},
): string {
  return tableLines(style, columns, rows, options)
    .map((line) => `${line}\n`)
    .join('');
}
