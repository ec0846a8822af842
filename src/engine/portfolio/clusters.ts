/** The named clusters in the file of all work. */
import { recover } from '../../kernel/expected-errors';
import { RELEASE } from '../../kernel/release';
import { SavedWorldError } from '../../simulation/saved-world';
import { momentOf, runOf } from '../class/run';
import { type Cluster, clusterId, isPlaceholder } from '../clusters/cluster';
import { isEmpty } from '../clusters/contents';
import type { Engine } from '../engine';
import { backupIn, backupOf, withBackup } from '../persistence/backup';
import { checkedWorld } from '../persistence/import-world';
import { allSteps } from '../persistence/journal-writer';
import { stepsIn } from '../persistence/restore-backup';
import { serializeWorld, WorldTooLargeError } from '../persistence/world-size';
import type { LabState } from '../persistence/world-store';
import { leadsTo } from '../timeline/leads-to';
import type { ClusterBackup } from './file';
import { continues, earlierAttempts, stateOf } from './lab-work';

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
    if (state && isPlaceholder(cluster) && isEmpty(state)) continue;

    const text =
      state && recover(WorldTooLargeError, null, () => serializeWorld(withBackup(state.world, backupOf(state))));
    if (text) clusters.push({ ...cluster, text });
    else leftOut.push({ lab: cluster.id, why: state ? 'too-large' : 'unreadable' });
  }
  return { clusters, leftOut };
}

type End = Pick<LabState, 'world' | 'moment'>;

/** The present, and the other ends of the work that Undo and Redo lead to. */
const endsOf = (state: LabState): End[] => [
  state,
  ...earlierAttempts({ ...state, undo: allSteps(state) }),
  ...(state.redo?.slice(0, 1) ?? []),
];

function hasWorkOf(later: End, earlier: End): boolean {
  const run = earlier.moment && runOf(earlier.moment);
  if (run) return continues(later.moment ? runOf(later.moment) : null, run);

  // A cluster that began with a file or a figure has no run to compare. Its history tells only as far back as it reaches.
  const [last, first] = [earlier.world.history.at(-1), later.world.history[0]];
  return leadsTo(earlier.world, later.world) && (!last || !first || last.id >= first.id);
}

/** Whether the cluster with this id has all the work of the file's. */
async function hasAllOf(engine: Engine, id: string, inFile: LabState): Promise<boolean> {
  const here = engine.persistence.clusters.own.some((cluster) => cluster.id === id) && (await stateOf(engine, id));
  if (!here) return false;

  return endsOf(inFile).every((end) => endsOf(here).some((own) => hasWorkOf(own, end)));
}

/** The unused machines of a first visit give up their name, so that the file's cluster keeps its own. */
function addToList({ persistence }: Engine, cluster: Cluster): void {
  const { clusters } = persistence;
  const { open } = clusters;
  const unused = open && isPlaceholder(open) && isEmpty(persistence.state) ? open : undefined;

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

  const moment = backup.run && momentOf(backup.run);
  const steps = stepsIn(text, backup, moment, 'file');
  const state = { world, release: RELEASE, moment: moment ?? undefined, ...steps, exam: null };

  // Opening the same file again finds the copy that it made.
  const ids = [cluster.id, clusterId(backup.seal)];
  for (const id of ids) if (await hasAllOf(engine, id, state)) return { lab: id, inFile, outcome: 'known' };

  const id = ids.find((each) => !clusters.has(each)) ?? clusterId();
  progress.put(id, state);
  addToList(engine, { ...cluster, id });
  return { lab: id, inFile, outcome: 'restored' };
}

function ifDamaged(error: unknown): null {
  if (error instanceof SavedWorldError) return null;
  throw error;
}
