import type { EngineContext } from '../context';
import { endChallenge } from '../labs/attempt';
import { migrateStored } from '../persistence/migrate-stored';
import type { BranchName } from '../view';
import type { TimelineBranch } from './branch';
import type { Checkpoint, Checkpoints } from './checkpoints';

/** Restores the newest checkpoint, and returns what that undid. While the past or a recording is displayed, only returns to the present. */
export function undo(engine: EngineContext): Promise<string | null> {
  return engine.act(() => {
    if (returnsToPresent(engine) || engine.sittingAccess.isLocked) return null;

    const { timeline, world } = engine;
    const { moment } = timeline.log;
    const checkpoint = allowedSteps(engine).undo({ world, moment });
    if (!checkpoint) return null;

    const { branch, jumped } = timeline.before(checkpoint);
    const left = { branch: timeline.branch, world, moment };
    rewind(engine, checkpoint, branch);
    if (checkpoint.label === 'reset' || checkpoint.label === 'import') endChallenge(engine);
    // Undoing a fork swaps the two branches, so both stay visible.
    timeline.keepOther(jumped ? left : null, checkpoint.world);
    return checkpoint.label;
  });
}

/** Returns to the world that the latest undo left, and returns what that redid. No command runs again. */
export function redo(engine: EngineContext): Promise<string | null> {
  return engine.act(() => {
    if (returnsToPresent(engine) || engine.sittingAccess.isLocked) return null;

    const { timeline, world } = engine;
    const checkpoints = allowedSteps(engine);
    const redone = checkpoints.redo();
    if (!redone) return null;

    const { branch, jumped } = timeline.after(redone);
    const left = { branch: timeline.branch, world, moment: timeline.log.moment };
    rewind(engine, redone.to, branch);
    timeline.restoreCheckpoints(checkpoints.all, redone.to.world);
    timeline.keepOther(jumped ? left : null, redone.to.world);
    return redone.step.label;
  });
}

/** Leaves the past or a recording, and says whether one was displayed. */
function returnsToPresent(engine: EngineContext): boolean {
  if (!engine.timeline.shown && !engine.labSession.playback) return false;

  engine.show(null);
  return true;
}

function allowedSteps({ persistence: { checkpoints }, examClock }: EngineContext): Checkpoints {
  checkpoints.discard((world) => examClock.forbids(world));
  return checkpoints;
}

/** Displays a past moment of either branch without changing the world. A null `time` displays the present. */
export async function look(engine: EngineContext, name: BranchName, time: number | null): Promise<void> {
  const { timeline } = engine;
  const branch = name === 'other' ? timeline.other?.branch : timeline.branch;
  const end = name === 'other' ? timeline.other?.world : engine.world;
  const isPresent = time === null || !branch || !end || (name === 'present' && time >= end.now);
  const world = isPresent ? null : time >= end.now ? end : await branch.at(time, engine.simulation.runtime);
  engine.show(world && { world, branch: name });
}

/** Continues from the displayed past moment. The abandoned future becomes the timeline's other branch. */
export function fork(engine: EngineContext): Promise<void> {
  return engine.act(() => {
    const { timeline } = engine;
    const { shown, other, log } = timeline;
    if (!shown) return;
    const { world } = shown;
    if (engine.examClock.forbids(world)) return engine.show(null);
    const from = shown.branch === 'other' && other ? other : { branch: timeline.branch, moment: log.moment };
    forkAt(engine, { world, moment: timeline.momentOf(world, from.moment) }, from.branch);
  });
}

/** Continues from an earlier world of `branch`. Undo leads back to the present one. Call it between two turns. */
export function forkAt(engine: EngineContext, to: Pick<Checkpoint, 'world' | 'moment'>, branch: TimelineBranch): void {
  const { timeline } = engine;
  const left = { branch: timeline.branch, world: engine.world, moment: timeline.leave(engine.world) };

  engine.checkpoint('fork');
  rewind(engine, to, branch.until(to.world));
  timeline.keepOther(left, to.world);
}

/** Installs an earlier or an undone world. Shell histories keep the commands that were typed since, and watchers go on. */
function rewind(engine: EngineContext, to: Pick<Checkpoint, 'world' | 'moment'>, branch: TimelineBranch): void {
  const { world, patches } = engine.simulation.rewindTo(migrateStored(to));
  const origin = to.moment ? { from: to.moment, patches } : { world };
  engine.terminals.carryOver(engine.world, world, () => engine.install(world, origin, 'replaced', branch));
}
