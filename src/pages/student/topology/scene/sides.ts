import type { PublicView } from '../../../../engine/view';
import type { Partition } from '../../../shared/state/cluster';
import type { Equipment, Section } from './equipment';
import type { Store } from './stores';

const SIDES = ['a', 'b', 'c'] as const;

/** Blue, orange, and violet for a third. */
export type Side = (typeof SIDES)[number];

export const partitionsIn = (equipment: readonly Equipment[]): Partition[] => [
  ...new Set(equipment.flatMap(({ partition }) => partition ?? [])),
];

/** The sets of machines that act, or could act, each on their own. */
function rivalsOf(view: PublicView, sections: readonly Section[], stores: readonly Store[]): string[][] {
  const split = sections.map(({ equipment }) => partitionsIn(equipment)).filter(({ length }) => length > 1);
  if (split.length > 0) return split.flat().map(({ members }) => members.map(({ name }) => name));

  const copies = stores.filter(({ kind }) => kind === 'copy');
  if (copies.length > 1) return copies.map(({ machine }) => [machine]);

  return view.clients.find(({ holders }) => holders.length > 1)?.holders.map((name) => [name]) ?? [];
}

/** Each machine's side of a split or of a mirror. Its client, its service and its orders have that colour. */
export function sidesOf(view: PublicView, sections: readonly Section[], stores: readonly Store[]): Map<string, Side> {
  return new Map(
    rivalsOf(view, sections, stores).flatMap((names, at) =>
      names.map((name) => [name, SIDES[at % SIDES.length] as Side]),
    ),
  );
}
