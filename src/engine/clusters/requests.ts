import type { Rehearsal } from '../../world/rehearsal';
import type { Engine } from '../engine';
import type { Requests } from '../protocol';
import { fingerprint } from '../replay/fingerprint';
import { applyToolSet } from '../worlds/tool-choice';
import { type Cluster, clusterId, isPlaceholder } from './cluster';
import { givenName, nameOfWorld } from './names';
import { openCluster, switchCluster, switchToOtherCluster } from './switching';

type Params<Name extends keyof Requests> = Requests[Name]['params'];

export async function openStage(engine: Engine, params: Params<'chapter.open'>): Promise<null> {
  const { chapter, earlierWorld, ...order } = params;
  const { clusters } = engine.persistence;
  const name = `after-${chapter}`;

  await engine.persistence.restore(engine.lab);
  const earlier = clusters.own.find(
    ({ isEarlier, isNamed, source }) => isEarlier && !isNamed && source === earlierWorld,
  );
  if (earlier) clusters.update({ id: earlier.id, name: order.name ?? earlier.name, source: order.source });

  await openCluster(engine, { source: name, ...order }, async () => {
    const { world, start } = await engine.startWorlds.of(null, name);
    return { world, origin: { start } };
  });

  // It may have been opened before another tool set was chosen.
  await applyToolSet(engine, engine.startWorlds.tools);
  return null;
}

export async function openFigure(engine: Engine, { world, ...order }: Params<'figure.open'>): Promise<null> {
  const isResumed = await openCluster(engine, order, () => ({ world }));
  if (isResumed) await engine.replace(world, 'reset');
  return null;
}

/** Throws LabError. */
export async function openSite(engine: Engine, { played, ...site }: Params<'site.open'>): Promise<null> {
  const { withFittingGuide } = await import('../worlds/own-site');
  const { world, start } = await engine.startWorlds.ofSite(await withFittingGuide(site));

  if (played) {
    const order = { source: `${world.name}/${played.sequence}` };
    await openCluster(engine, order, () => ({ world: { ...played, name: world.name, ownSite: world.ownSite } }));
  } else {
    await openCluster(engine, { source: world.name }, () => ({ world, origin: { start } }));
  }

  if (!played) await applyToolSet(engine, engine.startWorlds.tools);
  return null;
}

export async function rehearse(engine: Engine, plan: Rehearsal): Promise<Requests['rehearsal.open']['answer']> {
  const { openRehearsal } = await import('../rehearsal');
  const order = { source: `rehearsal/${fingerprint(JSON.stringify(plan))}` };

  return openRehearsal(plan, async (world) => void (await openCluster(engine, order, () => ({ world }))));
}

export async function switchTo(engine: Engine, id: string): Promise<null> {
  await engine.persistence.clusters.inOrder(() => switchCluster(engine, id));
  return null;
}

export async function renameCluster(engine: Engine, params: Params<'cluster.rename'>): Promise<null> {
  const { clusters } = engine.persistence;
  const cluster = clusters.own.find(({ id }) => id === params.id);
  const name = givenName(params.name);

  if (cluster && name) clusters.update({ ...cluster, name, isNamed: true });
  engine.wake();
  return null;
}

export async function copyCluster(engine: Engine, text: string): Promise<Cluster> {
  const { persistence } = engine;
  await persistence.restore(engine.lab);

  return engine.act(() => {
    const { open } = persistence.clusters;
    if (!open) throw new Error('only a cluster can be copied, and a lab is open');

    const id = clusterId();
    persistence.progress.put(id, persistence.state);
    return persistence.clusters.add({ id, name: givenName(text) ?? open.name, isNamed: true });
  });
}

export function deleteCluster(engine: Engine, id: string): Promise<null> {
  const { persistence } = engine;
  const { clusters } = persistence;

  return clusters.inOrder(async () => {
    if (!clusters.own.some((cluster) => cluster.id === id)) return null;
    if (id === clusters.open?.id) await switchToOtherCluster(engine);

    clusters.remove(id);
    // New machines were numbered if the deleted cluster had their name.
    const { open } = clusters;
    if (open && isPlaceholder(open)) clusters.update({ ...open, name: nameOfWorld(engine.world) });

    await persistence.progress.erase(id);
    engine.wake();
    return null;
  });
}
