/** The tolerated weaknesses that only a failover or a restart shows. Each search takes seconds, so few are run. */
import { baselineOf } from '../../../analysis/stress/baseline';
import type { Pause } from '../../../kernel/runtime';
import type { World } from '../../../world/world';
import type { Tolerance } from '../../format/model';
import type { WeaknessId } from '../../format/weakness-ids';
import { unwatched } from '../invariants';
import { lostAtBoot } from './cold-start';
import { costlyCrashes } from './crashes';
import { failovers } from './failovers';
import { takeovers } from './searches';
import { addedSince, isTolerated, type Search, type Weakness } from './weakness';

const SEARCH_FOR: Partial<Record<WeaknessId, Search>> = {
  'takeover-fails': takeovers,
  'takeover-forbidden': takeovers,
  'lost-writes': takeovers,
  'crash-costs-node': costlyCrashes,
  'failover-fails': failovers,
  'lost-at-boot': lostAtBoot,
};

async function foundIn(world: World, search: Search, pause?: Pause) {
  const baseline = await baselineOf(unwatched(world));
  return { settled: baseline.world, found: await search(pause ? { ...baseline, pause } : baseline, () => true) };
}

/** Those among `tolerated` that none of the `references` has. */
export async function addedAfterFaults(
  world: World,
  references: readonly World[],
  tolerated: readonly Tolerance[],
  pause?: Pause,
): Promise<Weakness[]> {
  const all: Weakness[] = [];

  for (const search of new Set(tolerated.flatMap(({ weakness }) => SEARCH_FOR[weakness] ?? []))) {
    const { settled, found } = await foundIn(world, search, pause);

    let added = found.filter((weakness) => isTolerated(tolerated, weakness, settled));
    for (const reference of references) {
      if (added.length === 0) break;
      const known = await foundIn(reference, search, pause);
      added = addedSince(known.settled, known.found, settled, added);
    }
    all.push(...added);
  }
  return all;
}
