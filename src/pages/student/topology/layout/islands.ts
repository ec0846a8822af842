import type { Partition } from '../../../shared/state/cluster';
import type { Unit } from './arrangement';

/** An outline around neighbours that are members of one partition. */
export interface Island {
  readonly partition: Partition;
  readonly first: Unit;
  last: Unit;
  /** An earlier island holds other members of the same partition. */
  readonly isContinued: boolean;
}

export function islandsOf(units: readonly Unit[]): Island[] {
  const islands: Island[] = [];
  for (const [at, unit] of units.entries()) {
    const { partition } = unit;
    if (!partition) continue;

    const previous = islands.at(-1);
    if (previous?.partition === partition && previous.last === units[at - 1]) previous.last = unit;
    else
      islands.push({
        partition,
        first: unit,
        last: unit,
        isContinued: islands.some((each) => each.partition === partition),
      });
  }
  return islands;
}
