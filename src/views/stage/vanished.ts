import { type Cell, type Diagram, type DiagramRow, type Mark, marksAt } from './diagram';

/** The marks after a reboot, followed by those that stood for something and have no successor. */
function mergeMarks(before: readonly Mark[], after: readonly Mark[]): Mark[] {
  const lost = before.filter(
    ({ id, tone, isDiagnostic }) =>
      !isDiagnostic && (tone === 'plain' || tone === 'good') && !after.some((mark) => mark.id === id),
  );
  // "Not logged in" adds nothing to a session that is struck out.
  const kept = lost.length > 0 ? after.filter(({ tone }) => tone !== 'absent') : after;
  return [...kept, ...lost.map((mark) => ({ ...mark, isLost: true }))];
}

const mergeCells = (before: readonly Cell[], after: readonly Cell[]): Cell[] =>
  [...new Set([...before, ...after].map(({ machine }) => machine))].map((machine) => ({
    machine,
    marks: mergeMarks(marksAt(before, machine), marksAt(after, machine)),
  }));

/** What is written on a disk outlasts a reboot, even if nothing serves the disk any more, unless the disk comes back blank. */
const ON_DISK: readonly DiagramRow['kind'][] = ['partition', 'pv', 'vg', 'lv', 'filesystem'];

/** The diagram of a rebooted copy, with what vanished put back in its place and marked as lost. */
export function withVanished(before: Diagram, after: Diagram): Diagram {
  const rows = [...after.rows];
  let next = 0;
  let isDiskBlank = false;
  for (const old of before.rows) {
    const at = rows.findIndex(({ id }) => id === old.id);
    const row = rows[at];
    if (old.kind === 'disk') isDiskBlank = row?.isBlank ?? false;
    if (row) {
      rows[at] = { ...row, cells: mergeCells(old.cells, row.cells) };
      next = at + 1;
    } else {
      rows.splice(next++, 0, {
        ...old,
        notes: [],
        cells: mergeCells(old.cells, []),
        isLost: isDiskBlank || !ON_DISK.includes(old.kind),
      });
    }
  }
  return {
    ...after,
    servers: mergeCells(before.servers, after.servers),
    columns: [...new Set([...before.columns, ...after.columns])],
    rows,
    hint: undefined,
  };
}
