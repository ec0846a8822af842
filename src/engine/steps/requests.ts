import { RELEASE } from '../../kernel/release';
import { toolSetOf } from '../../kernel/tool-set';
import { labPrint } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import type { Verdict } from '../../lab/grading/verdict';
import { entered, type Obstacle, obstaclesToBegin, obstaclesToLeave } from '../../lab/steps/enter';
import { canFollow } from '../../lab/steps/outline';
import type { World } from '../../world/world';
import { type Run, runOf } from '../class/run';
import { worldPrintOf } from '../class/world-print';
import { clusterId } from '../clusters/cluster';
import type { Engine } from '../engine';
import { replaceWorld } from '../labs/lab-switching';
import { slotOf } from '../persistence/lab-progress';
import type { Requests } from '../protocol';
import { isUntouched, type Origin, type Start } from '../replay/input-log';
import { type RecordedOutcome, recordOutcome } from '../replay/outcome';
import { workUpTo } from './earlier-work';
import { type End, endToGoOnFrom, hasOnlyIdled } from './handed-in';
import { stampOpenPart } from './stamps';

async function labOf(engine: Engine, id: string | null, world: World): Promise<Lab> {
  const lab = id === null ? undefined : (await engine.labSession.load(id)).variantFor?.(world);
  if (!lab?.part) throw new Error('this is no step of a lab');
  return lab;
}

function startAfter(run: Run, closed: World, outcome: RecordedOutcome): Start {
  const { revision, setup, ...common } = run.start;
  return { ...common, earlier: workUpTo(run, worldPrintOf(closed), outcome) };
}

/**
 * The clock has run on while the next part was checked, but a later result of this one should end where that one begins. Its
 * verdicts are kept, or every work file would try the goals of the whole week again.
 */
async function leaveAt(
  { persistence: { progress } }: Engine,
  lab: Lab,
  end: End,
  verdicts: readonly Verdict[],
): Promise<void> {
  const state = await progress.find(lab.id);
  if (!state?.moment || !hasOnlyIdled(end, { closed: state.world, moment: state.moment })) return;

  const graded = { release: RELEASE, labPrint: labPrint(lab.files), verdicts };
  progress.put(lab.id, { ...state, world: end.closed, moment: end.moment, graded });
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
  // If the part was open already, these are about the machines that it had.
  persistence.setExam(null);
  engine.labSession.forgetHints();
  persistence.learner ??= learner;
  stampOpenPart(engine, 'begunAt');
  await engine.openLab(id);
}

/** Goes on to the part `id` with the present machines, unless there are obstacles. Earlier work in it becomes an undo step. */
export async function goOn(engine: Engine, id: string): Promise<readonly Obstacle[]> {
  await engine.goalsLatched();
  const end = await engine.act(() =>
    endToGoOnFrom({ running: engine.world, closed: engine.simulation.closed(), moment: engine.timeline.log.moment }),
  );
  const { running, closed } = end;
  const run = runOf(end.moment);

  const left = await labOf(engine, closed.lab?.id ?? null, closed);
  const lab = await labOf(engine, id, closed);
  if (!canFollow(left.part, lab.part)) throw new Error(`${id} doesn't follow ${left.id}`);

  const world = entered(lab, closed, run?.start.seed ?? closed.lab?.seed ?? 1);
  const unfinished = await obstaclesToLeave(left, lab, closed);
  const obstacles = unfinished.length > 0 ? unfinished : await obstaclesToBegin(lab, world);
  if (obstacles.length > 0) return obstacles;

  const verdicts = await (await engine.labSession.load(left.id)).grade(running);
  const origin = run ? { start: { ...startAfter(run, closed, recordOutcome(verdicts)), lab: id } } : { world };
  await begin(engine, id, world, origin);
  await leaveAt(engine, left, end, verdicts);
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
