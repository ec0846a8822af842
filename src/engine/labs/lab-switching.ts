import { toolSetOf } from '../../kernel/tool-set';
import { studentSeed } from '../../lab/format/variables';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { EngineContext } from '../context';
import type { LabState } from '../persistence/world-store';
import { branchesOf, type Origin } from '../replay/input-log';
import type { TimelineBranch } from '../timeline/branch';
import { beginAttempt, endChallenge } from './attempt';

export const seedOf = (student: string | undefined): number | undefined =>
  student?.trim() ? studentSeed(student) : undefined;

/** A grader draws a student's values, drill or paper from the seed of their start, so every attempt needs the same one. */
const seedToKeep = ({ lab }: World): number | undefined =>
  lab?.seed ?? (lab?.id.includes('@') ? lab.setupSeed : undefined);

async function beginningOf(engine: EngineContext, tools: ToolSetName): Promise<{ world: World; origin: Origin }> {
  const { startWorlds, labSession, timeline } = engine;
  const { lab, ownSite, name } = engine.world;

  // A step that began on the student's own machines begins there again.
  if (lab?.begun?.lab) {
    const world = { ...lab.begun, lab: { ...lab.begun.lab, begun: lab.begun } };
    const [{ origin }] = branchesOf(timeline.log.moment);
    return { world, origin: 'start' in origin ? origin : { world } };
  }

  const { world, start } =
    ownSite && engine.lab === null
      ? await startWorlds.ofSite(ownSite, tools)
      : await startWorlds.of(labSession.lab?.id ?? null, name, seedToKeep(engine.world), tools);
  return { world, origin: { start } };
}

/** Restores the start world of the open lab, or the default world if no lab is open. Can be undone. */
export async function resetLab(engine: EngineContext, tools = toolSetOf(engine.world)): Promise<void> {
  const { labSession, timeline, persistence } = engine;
  const { rehearsal } = engine.world;
  if (rehearsal && engine.lab === null) {
    const { openRehearsal } = await import('../rehearsal');
    await openRehearsal(rehearsal, (copy) => replaceWorld(engine, copy, 'reset', { world: copy }, null));
    return;
  }
  const { world, origin } = await beginningOf(engine, tools);
  await engine.examClock.catchUp();
  await engine.act(() => {
    // A finish of a moment ago has to end its attempt before the next one begins.
    engine.examClock.watch();
    timeline.leave(engine.world);
    engine.checkpoint('reset');
    persistence.setExam(null);
    engine.install(world, origin);
    labSession.forgetVerdicts();
    beginAttempt(engine);
  });
}

/** Saves the open lab or cluster, then installs the other lab's saved world, or its start world on a first visit. */
export async function switchLab(engine: EngineContext, lab: string, student?: string): Promise<void> {
  if (lab === engine.lab) return;
  const { persistence } = engine;
  const saved = await persistence.progress.find(lab);
  const { world, start } = saved ? { world: saved.world } : await engine.startWorlds.of(lab, '', seedOf(student));
  const state: LabState = saved ?? { world, undo: [], exam: null };
  await persistence.restore(engine.lab);
  // In one step, or a write in between would store this lab's world with the other's undo steps.
  await engine.act(() => {
    persistence.switchLab(engine.lab, state);
    engine.install(world, start ? { start } : state.moment ? { from: state.moment } : { world }, 'lab');
    engine.timeline.restoreCheckpoints(state.undo, state.world);
  });
}

/** Installs a world and switches to its lab. That lab's previous world becomes an undo step called `label`. */
export async function replaceWorld(
  engine: EngineContext,
  world: World,
  label: string,
  origin: Origin,
  branch: TimelineBranch | null,
  { keepsWatchers = false } = {},
): Promise<void> {
  const { persistence, terminals } = engine;
  const lab = world.lab?.id ?? null;
  const replace = () => engine.install(world, origin, 'replaced', branch);
  const install = keepsWatchers ? () => terminals.carryOver(engine.world, world, replace) : replace;

  if (lab === engine.lab) {
    await engine.act(() => {
      engine.timeline.leave(engine.world);
      engine.checkpoint(label);
      install();
    });
  } else {
    const saved = await persistence.progress.find(lab);
    const undo = saved ? [...saved.undo, { label, world: saved.world, moment: saved.moment }] : [];
    await persistence.restore(engine.lab);
    await engine.act(() => {
      persistence.switchLab(engine.lab, { undo, exam: null, learner: saved?.learner });
      install();
    });
  }
  engine.labSession.forgetVerdicts();
  endChallenge(engine);
}
