/** Shortens a subject's table for the overview. */
import { groupBy } from '../../../../kernel/group';
import { type DiagramRow, hasTrouble, type Mark } from '../../../../views/stage/diagram';

interface AlikeCells {
  readonly machines: readonly string[];
  readonly marks: readonly Mark[];
}

const lookOf = (marks: readonly Mark[]) =>
  JSON.stringify(marks.map(({ tone, code, text, isLost }) => [tone, code, text, isLost]));

/** Machines that see a row alike share one entry. */
export function foldCells({ cells }: DiagramRow): AlikeCells[] {
  return [...groupBy(cells, ({ marks }) => lookOf(marks)).values()].map((alike) => ({
    machines: alike.map(({ machine }) => machine),
    marks: alike[0]?.marks ?? [],
  }));
}

/** The rows that the work is about, and all that have a problem. */
export const majorRows = (rows: readonly DiagramRow[]): DiagramRow[] =>
  rows.filter((row) => !row.isMinor || hasTrouble(row));
