import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import { replaceWorld } from '../labs/lab-switching';
import type { LabState } from '../persistence/world-store';
import type { Origin } from '../replay/input-log';
import type { TimelineBranch } from '../timeline/branch';
import { type Cluster, type ClusterOrder, clusterId, isPlaceholder } from './cluster';
import { hasChanges, isEmpty } from './contents';
import { nameOfWorld } from './names';

/** A world to begin with, and how a replay gets there. */
interface Beginning {
  readonly world: World;
  readonly origin?: Origin;
  readonly branch?: TimelineBranch;
  /** The undo step's label, where it takes the place of another world. */
  readonly label?: string;
}

const NO_WORK: Omit<LabState, 'world'> = { undo: [], exam: null };

/** Goes on in a stored cluster. What was open is kept. */
export async function switchCluster(engine: EngineContext, id: string): Promise<void> {
  const { persistence } = engine;
  const { clusters } = persistence;
  await persistence.restore(engine.lab);
  if (id === clusters.open?.id) return engine.wake();

  const state = clusters.own.some((cluster) => cluster.id === id) && (await persistence.progress.find(id));
  if (!state) throw new Error('this cluster can’t be read from the browser’s storage');

  // In one step, or a write in between would store one cluster's world under the other's name.
  await engine.act(() => {
    persistence.switchLab(engine.lab, state);
    clusters.select(id);
    engine.install(state.world, state.moment ? { from: state.moment } : { world: state.world }, 'lab');
    engine.timeline.restoreCheckpoints(state.undo, state.world);
  });
}

/** Leaves the open lab or cluster for the cluster that was open before it, or else for new machines. */
export async function switchToOtherCluster(engine: EngineContext): Promise<void> {
  const { clusters, progress } = engine.persistence;
  await engine.persistence.restore(engine.lab);

  for (const { id } of clusters.own)
    if (id !== clusters.open?.id && (await progress.find(id))) return switchCluster(engine, id);

  const { world, start } = await engine.startWorlds.of(null);
  await beginCluster(engine, { world, origin: { start } });
}

/** Closes the open lab, if any. */
export async function leaveLab(engine: EngineContext): Promise<void> {
  if (engine.lab !== null) await switchToOtherCluster(engine);
}

/** Without an order, the new cluster is a placeholder. */
export async function beginCluster(
  engine: EngineContext,
  { world, origin = { world }, branch }: Beginning,
  order?: ClusterOrder,
): Promise<void> {
  const { persistence } = engine;
  const id = clusterId();

  await persistence.restore(engine.lab);
  await engine.act(() => {
    persistence.switchLab(engine.lab, NO_WORK);
    persistence.clusters.add({ id, name: order?.name ?? nameOfWorld(world), source: order?.source });
    persistence.clusters.select(id);
    engine.install(world, origin, 'replaced', branch);
  });
}

async function isUnchanged({ persistence }: EngineContext, { id, isNamed }: Cluster): Promise<boolean> {
  if (isNamed) return false;

  const state = id === persistence.clusters.open?.id ? persistence.state : await persistence.progress.find(id);
  return state !== null && !hasChanges(state);
}

async function clusterToResume(engine: EngineContext, { source, resumes }: ClusterOrder): Promise<Cluster | undefined> {
  for (const cluster of engine.persistence.clusters.own)
    if (cluster.source === source && (resumes || (await isUnchanged(engine, cluster)))) return cluster;

  return undefined;
}

/** A first visit begins with the world that its link names, which then needn't be installed again. */
function adoptPlaceholder(engine: EngineContext, { source, name }: ClusterOrder, { origin }: Beginning): boolean {
  const { clusters } = engine.persistence;
  const { open } = clusters;
  const isSameStart = origin && 'start' in origin && origin.start.world === engine.world.name;
  if (!open || !isPlaceholder(open) || !isSameStart || !isEmpty(engine.persistence.state)) return false;

  clusters.update({ ...open, source, name: name ?? open.name });
  engine.wake();
  return true;
}

/**
 * Opens the cluster of a checkpoint, chapter, link or file, and keeps what was open. `begin` is called only if no cluster is
 * resumed. Resolves to whether one was.
 */
export function openCluster(
  engine: EngineContext,
  order: ClusterOrder,
  begin: () => Beginning | Promise<Beginning>,
): Promise<boolean> {
  return engine.persistence.clusters.inOrder(async () => {
    await engine.persistence.restore(engine.lab);
    const resumed = await clusterToResume(engine, order);
    if (resumed) {
      await switchCluster(engine, resumed.id);
      return true;
    }

    const beginning = await begin();
    if (engine.options.hasOneCluster) await replaceWith(engine, beginning);
    else if (!adoptPlaceholder(engine, order, beginning)) await beginCluster(engine, beginning, order);
    return false;
  });
}

const replaceWith = (engine: EngineContext, { world, origin = { world }, branch, label = 'reset' }: Beginning) =>
  replaceWorld(engine, world, label, origin, branch ?? null);

/** Opens a world from elsewhere. A lab's takes the place of that lab's work, and any other becomes a cluster. */
export async function openWorld(engine: EngineContext, order: ClusterOrder, beginning: Beginning): Promise<void> {
  if (beginning.world.lab) await replaceWith(engine, beginning);
  else await openCluster(engine, order, () => beginning);
}
