/** How a group's metadata states a pvmove: the moving extents belong to a hidden mirror, and their LVs point into it. */

import { extentsIn } from '../../../storage/lvm/layout';
import type { Area, LogicalVolume, Move, VolumeGroup } from '../../../world/lvm';

/** One segment of the mirror. `start` is its first extent there. */
export interface MovedPiece {
  readonly start: number;
  readonly from: Area;
  readonly to: Area;
}

/** Cuts two layouts of the same length wherever either has a boundary. */
function* alignedAreas(present: readonly Area[], planned: readonly Area[]): Generator<[Area, Area]> {
  const [rest, plannedRest] = [[...present], [...planned]];
  const takeFrom = (areas: Area[], extents: number): Area => {
    const area = areas.shift() as Area;
    if (area.extents > extents)
      areas.unshift({ ...area, start: area.start + extents, extents: area.extents - extents });
    return { ...area, extents };
  };

  while (rest[0] && plannedRest[0]) {
    const extents = Math.min(rest[0].extents, plannedRest[0].extents);
    yield [takeFrom(rest, extents), takeFrom(plannedRest, extents)];
  }
}

/** The mirror's segments, and the LVs that it locks. Their moving areas have the move's name in place of a PV. */
export function layoutDuring(vg: VolumeGroup, move: Move): { pieces: MovedPiece[]; lvs: LogicalVolume[] } {
  const pieces: MovedPiece[] = [];
  const pointed = ([from, to]: [Area, Area]): Area => {
    if (from.pv === to.pv && from.start === to.start) return from;

    const start = extentsIn(pieces.map((piece) => piece.from));
    pieces.push({ start, from, to });
    return { ...from, pv: move.name, start };
  };

  const lvs = move.volumes.flatMap(({ uuid, segments }) => {
    const lv = vg.lvs.find((each) => each.uuid === uuid);
    return lv ? { ...lv, segments: [...alignedAreas(lv.segments, segments)].map(pointed) } : [];
  });
  return { pieces, lvs };
}
