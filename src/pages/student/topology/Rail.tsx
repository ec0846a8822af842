import type { ReactNode } from 'react';
import { over, type Row, type Span } from './arrange';
import { classes } from './drawing';

interface RailProps {
  readonly row: Row;
  readonly className?: string;
  /** A short name at the start of the line. */
  readonly name?: string;
  /** A line of text above it. */
  readonly caption?: ReactNode;
  /** Pieces of line between the centres of columns. Without them the line crosses the whole row. */
  readonly lines?: readonly (Span & { readonly className?: string })[];
  /** What sits on the line below a machine. */
  readonly children: (column: Row['columns'][number], at: number) => ReactNode;
}

/** A horizontal line below the cards that connects them to something they share. */
export function Rail({ row, className, name, caption, lines, children }: RailProps) {
  return (
    <div className={classes('rail', className, name !== undefined && 'is-named')}>
      {caption && <p className="rail-caption">{caption}</p>}
      {!lines && <span className="rail-line" />}
      {lines?.map((line) => (
        <span
          key={`${line.from} ${line.to}`}
          className={classes('rail-line is-part', line.className)}
          style={over(line)}
        />
      ))}
      {name !== undefined && (
        <span className="rail-name" title={name}>
          {name}
        </span>
      )}
      {row.columns.map((column, at) => (
        <span key={column.machine.name} className="rail-cell" style={over({ from: at, to: at })}>
          {children(column, at)}
        </span>
      ))}
    </div>
  );
}

/** The columns from one to the other, whichever comes first. */
export const between = (a: number, b: number): Span => ({ from: Math.min(a, b), to: Math.max(a, b) });

/** The class that gives a tag in column `to` an arrowhead for a line from column `from`. */
export const arrowFrom = (from: number, to: number): string => (from < to ? 'from-left' : 'from-right');
