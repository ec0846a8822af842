/** Shortens a subject's table for the overview. */
import type { DiagramRow, Mark } from '../../../../views/stage/diagram';

interface AlikeCells {
  readonly machines: readonly string[];
  readonly marks: readonly Mark[];
}

const lookOf = (marks: readonly Mark[]) =>
  JSON.stringify(marks.map(({ tone, code, text, isLost }) => [tone, code, text, isLost]));

/** Machines that see a row alike share one entry. */
export function foldCells({ cells }: DiagramRow): AlikeCells[] {
  // A challenge withholds some marks, and leaves their cells empty.
  const marked = cells.filter(({ marks }) => marks.length > 0);

  return [...Map.groupBy(marked, ({ marks }) => lookOf(marks)).values()].map((alike) => ({
    machines: alike.map(({ machine }) => machine),
    marks: alike[0]?.marks ?? [],
  }));
}
