/** The named clusters in the file of all work. */
import { recover } from '../../kernel/expected-errors';
import { RELEASE } from '../../kernel/release';
import { SavedWorldError } from '../../simulation/saved-world';
import type { World } from '../../world/world';
import { momentOf } from '../class/run';
import { type Cluster, clusterId, isPlaceholder } from '../clusters/cluster';
import type { Engine } from '../engine';
import { type Backup, backupIn, backupOf, withBackup } from '../persistence/backup';
import { checkedWorld } from '../persistence/import-world';
import { stepsIn } from '../persistence/restore-backup';
import { serializeWorld, WorldTooLargeError } from '../persistence/world-size';
import { isUntouched } from '../replay/input-log';
import { leadsTo } from '../timeline/leads-to';
import type { ClusterBackup } from './file';
import { compare, hasWork, stateOf } from './lab-work';

export interface MergedCluster {
  /** Its id in this browser. */
  readonly lab: string;
  readonly inFile: Pick<Cluster, 'id' | 'name'>;
  readonly outcome: 'restored' | 'known' | 'damaged';
}

export async function collectClusters(engine: Engine) {
  const clusters: ClusterBackup[] = [];
  const leftOut: { lab: string; why: 'too-large' | 'unreadable' }[] = [];

  for (const cluster of engine.persistence.clusters.own) {
    const state = await stateOf(engine, cluster.id);
    if (state && isPlaceholder(cluster) && !hasWork(state)) continue;

    const text =
      state && recover(WorldTooLargeError, null, () => serializeWorld(withBackup(state.world, backupOf(state))));
    if (text) clusters.push({ ...cluster, text });
    else leftOut.push({ lab: cluster.id, why: state ? 'too-large' : 'unreadable' });
  }
  return { clusters, leftOut };
}

/** Whether the cluster with this id has all the work of the file's. */
async function hasAllOf(engine: Engine, id: string, backup: Backup, world: World): Promise<boolean> {
  const here = engine.persistence.clusters.own.some((cluster) => cluster.id === id) && (await stateOf(engine, id));
  if (!here) return false;

  // A cluster that began with a file or a figure has no run to compare.
  return backup.run ? compare(here, backup) === 'known' : leadsTo(world, here.world);
}

/** The unused machines of a first visit give up their name, so that the file's cluster keeps its own. */
function addToList({ persistence: { clusters }, timeline }: Engine, cluster: Cluster): void {
  const { open } = clusters;
  const unused = open && isPlaceholder(open) && isUntouched(timeline.log.branch) ? open : undefined;

  if (unused) clusters.remove(unused.id);
  clusters.add(cluster);
  if (unused) clusters.add(unused);
}

/** Adds a file's cluster without opening it. If this browser has it with less or other work, both are kept. */
export async function mergeCluster(engine: Engine, { text, ...cluster }: ClusterBackup): Promise<MergedCluster> {
  const { clusters, progress } = engine.persistence;
  const inFile = { id: cluster.id, name: cluster.name };
  const backup = backupIn(text);
  const world = backup && (await checkedWorld(text, engine.options.factory).catch(ifDamaged));
  if (!backup || !world || world.lab) return { lab: cluster.id, inFile, outcome: 'damaged' };

  // Opening the same file again finds the copy that it made.
  const ids = [cluster.id, clusterId(backup.seal)];
  for (const id of ids) if (await hasAllOf(engine, id, backup, world)) return { lab: id, inFile, outcome: 'known' };

  const id = ids.find((each) => !clusters.has(each)) ?? clusterId();
  const moment = backup.run && momentOf(backup.run);
  const steps = stepsIn(text, backup, moment, 'file');
  progress.put(id, { world, release: RELEASE, moment: moment ?? undefined, ...steps, exam: null });
  addToList(engine, { ...cluster, id });
  return { lab: id, inFile, outcome: 'restored' };
}

function ifDamaged(error: unknown): null {
  if (error instanceof SavedWorldError) return null;
  throw error;
}
