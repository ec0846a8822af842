/** Shortens a subject's table for the overview. */
import { groupBy } from '../../../../kernel/group';
import { type Cell, type DiagramRow, hasTrouble, type Mark, type RowKind } from '../../../../views/stage/diagram';

interface AlikeCells {
  readonly machines: readonly string[];
  readonly marks: readonly Mark[];
}

/** How the disks reach the nodes, which is of no interest once they do and are in use. */
const TRANSPORT: readonly RowKind[] = ['target', 'portal', 'acl', 'session'];

const lookOf = (marks: readonly Mark[]) =>
  JSON.stringify(marks.map(({ tone, code, text, isLost }) => [tone, code, text, isLost]));

/** Machines that see a row alike share one entry. */
export function foldCells({ cells }: DiagramRow): AlikeCells[] {
  // A challenge withholds some marks, and leaves their cells empty.
  const marked = cells.filter(({ marks }) => marks.length > 0);

  return [...groupBy(marked, ({ marks }) => lookOf(marks)).values()].map((alike) => ({
    machines: alike.map(({ machine }) => machine),
    marks: alike[0]?.marks ?? [],
  }));
}

const isPresent = ({ marks }: Cell) => marks.some(({ tone }) => tone !== 'absent');

/** Nothing is wrong with it, and no machine that has a view of it lacks it. */
const isSettled = (row: DiagramRow) => !hasTrouble(row) && row.cells.length > 0 && row.cells.every(isPresent);

/** The rows that the work is about, and all that are unfinished or have a problem. */
export function outlineRows(rows: readonly DiagramRow[]): DiagramRow[] {
  const transport = rows.filter(({ kind }) => TRANSPORT.includes(kind));
  const sessions = transport.filter(({ kind }) => kind === 'session');
  const isTransportDone =
    transport.some(({ isMinor }) => isMinor) && !transport.some(hasTrouble) && sessions.every(isSettled);

  return rows.filter((row) => {
    if (transport.includes(row)) return !isTransportDone && (!row.isMinor || hasTrouble(row));
    return !row.isMinor || !isSettled(row);
  });
}

/** Without a backstore's type, and without a volume group's owner where the machines' marks tell it. */
export const outlineNotes = ({ notes, cells }: DiagramRow): Mark[] =>
  notes.filter(({ id }) => id !== 'plugin' && (id !== 'owner' || !cells.some(isPresent)));
