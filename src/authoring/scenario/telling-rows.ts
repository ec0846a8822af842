/** The few rows from which an author can judge the whole test. */
import type { Row } from './model';

/** What the author added stays in sight, even if it ends as before. */
const isOwn = ({ fault, check }: Row) => Boolean(fault ?? check);

/** The changed settings always differ, but matter only if one is demanded. */
const isTelling = ({ group, demands }: Row) =>
  group === 'worse' || (group === 'differs' && demands.some(({ differs, isDefault }) => differs && isDefault));

/** "node1 goes off" and "node2 goes off" are one kind of failure. */
function kindOf({ group, broken, repaired }: Row, machines: readonly string[]): string {
  const words = (group === 'worse' ? repaired : broken).text.en.split(/,? /);
  return [group, ...words.filter((word) => !machines.includes(word) && !/^\d+$/.test(word))].join(' ');
}

/** The author's own rows, and the first of each kind of failure. */
export function tellingRows(rows: readonly Row[], machines: readonly string[]): Row[] {
  const byKind = Map.groupBy(rows.filter(isTelling), (row) => kindOf(row, machines));
  const firsts = [...byKind.values()].map(([first]) => first);

  return rows.filter((row) => isOwn(row) || firsts.includes(row));
}
