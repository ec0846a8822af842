import type { Cluster } from '../../authoring/scenario/model';
import { readStoredWork, recoverWork } from '../../engine/persistence/saved-work';
import { indexedDbStore } from '../../engine/persistence/stores';
import { packWorld } from '../../engine/persistence/world-file';
import { simulations } from '../../engine/simulations';
import { contentOf } from '../../lab/format/files';
import { withoutTypedHistory } from '../../lab/worlds/typed-history';
import type { World } from '../../world/world';

const SAVED_WORLD = 'start.json.gz';

function machinesOf({ machines }: World): string[] {
  const guests = Object.values(machines).flatMap(({ name, kind }) => (kind === 'guest' ? name : []));
  return guests.length > 0 ? guests : Object.keys(machines);
}

/** The cluster that the student page has saved, which is only read. Null if there is none. */
export async function ownCluster(): Promise<Cluster | null> {
  const work = recoverWork(await readStoredWork(indexedDbStore()), simulations);
  if (!work) return null;

  const { lab: _lab, ...world } = work.world;
  const saved = contentOf(SAVED_WORLD, packWorld(withoutTypedHistory(world)));
  return { world: SAVED_WORLD, machines: machinesOf(world), saved };
}
