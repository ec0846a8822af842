import { toolSetOf } from '../../kernel/tool-set';
import type { Lab } from '../../lab/format/model';
import { canFollow, entered, type Obstacle, obstaclesToBegin, obstaclesToLeave } from '../../lab/steps/enter';
import type { World } from '../../world/world';
import { printOf } from '../class/result';
import { type Run, runOf } from '../class/run';
import { clusterId } from '../clusters/cluster';
import type { Engine } from '../engine';
import { replaceWorld } from '../labs/lab-switching';
import { slotOf } from '../persistence/lab-progress';
import type { Requests } from '../protocol';
import { isUntouched, type Origin, type Start } from '../replay/input-log';
import { type RecordedOutcome, recordOutcome } from '../replay/outcome';
import { packLegs } from './packed-legs';
import { stampOpenPart } from './stamps';

async function labOf(engine: Engine, id: string | null, world: World): Promise<Lab> {
  const lab = id === null ? undefined : (await engine.labSession.load(id)).variantFor?.(world);
  if (!lab?.part) throw new Error('this is no step of a lab');
  return lab;
}

function startAfter({ start: { earlier = [], ...start }, legs }: Run, closed: World, outcome: RecordedOutcome): Start {
  const { revision, setup, ...common } = start;
  const work = { start, release: legs[0]?.release, legs: packLegs(legs), worldPrint: printOf(closed), outcome };
  return { ...common, earlier: [...earlier, work] };
}

/** Opens the part `id` for the present learner, with `world` as its start. */
async function begin(engine: Engine, id: string, world: World, origin: Origin): Promise<void> {
  const { persistence } = engine;
  await persistence.restore(engine.lab);
  const { learner, progress } = persistence;
  const saved = id === engine.lab ? null : await progress.find(id);

  // On a shared computer, somebody else's work must not become this learner's undo step.
  if (learner !== undefined && saved?.learner !== undefined && saved.learner !== learner) {
    progress.put(slotOf(id, saved.learner), saved);
    progress.put(id, { world, undo: [], exam: null, learner });
    progress.changeOwner(id, saved.learner, learner);
  }

  await replaceWorld(engine, world, 'reset', origin, null, { keepsWatchers: world.lab?.begun !== undefined });
  persistence.learner ??= learner;
  stampOpenPart(engine, 'begunAt');
  await engine.openLab(id);
}

/** Goes on to the part `id` with the present machines, unless there are obstacles. Earlier work in it becomes an undo step. */
export async function goOn(engine: Engine, id: string): Promise<readonly Obstacle[]> {
  await engine.goalsLatched();
  const { closed, run } = await engine.act(() => ({
    closed: engine.simulation.closed(),
    run: runOf(engine.timeline.log.moment),
  }));

  const left = await labOf(engine, closed.lab?.id ?? null, closed);
  const lab = await labOf(engine, id, closed);
  if (!canFollow(left, lab)) throw new Error(`${id} doesn't follow ${left.id}`);

  const world = entered(lab, closed, run?.start.seed ?? closed.lab?.seed ?? 1);
  const unfinished = await obstaclesToLeave(left, lab, closed);
  const obstacles = unfinished.length > 0 ? unfinished : await obstaclesToBegin(lab, world);
  if (obstacles.length > 0) return obstacles;

  const outcome = recordOutcome(await (await engine.labSession.load(left.id)).grade(closed));
  const origin = run ? { start: { ...startAfter(run, closed, outcome), lab: id } } : { world };
  await begin(engine, id, world, origin);
  return [];
}

/** Opens the checkpoint of a part. The present machines are kept as a cluster, if the student has worked on them. */
export async function catchUp(engine: Engine, { lab: id, name }: Requests['step.catchUp']['params']): Promise<null> {
  const { persistence, startWorlds } = engine;
  const { lab } = engine.world;
  await labOf(engine, id, engine.world);
  const { world, start } = await startWorlds.of(id, '', lab?.seed, toolSetOf(engine.world));

  await persistence.restore(engine.lab);
  await engine.act(() => {
    if (!lab || isUntouched(engine.timeline.log.branch)) return;

    const { lab: _progress, ...machines } = engine.simulation.closed();
    const copy = clusterId();
    persistence.progress.put(copy, { world: machines, undo: [], exam: null });
    persistence.clusters.add({ id: copy, name, isNamed: true });
  });

  await begin(engine, id, world, { start });
  return null;
}
