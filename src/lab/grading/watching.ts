/** Lets the judge's watch end the trials that have no clients of their own: scripted ones, and searches for weaknesses. */
import { RecoveryWatch } from '../../analysis/recovery/watch';
import type { Ruleset } from '../../analysis/ruleset';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

const LATE_STEP_MS = 5_000;

const stepsOf = (sandbox: Sandbox, ms: Millis) => async () => {
  await sandbox.wait(ms);
  return sandbox.world;
};

/** Runs a copy until `isReached`, or until its cluster has had its time and waits for nothing. */
export async function awaitOutcome(
  sandbox: Sandbox,
  ruleset: Ruleset,
  isReached: () => boolean,
  { stepMs, allowedMs }: { stepMs: Millis; allowedMs?: Millis },
): Promise<void> {
  const watch = RecoveryWatch.from(sandbox.world, { ...ruleset, followsWaits: ruleset.everyTrial }, allowedMs);

  await watch.follow(stepsOf(sandbox, stepMs), {
    assess: ({ isLate, pending }) => (isLate && !pending ? 'ready' : 'busy'),
    isTimeUp: ({ isOutOfTime }) => isOutOfTime || isReached(),
  });
}

/** Runs a copy on, if a timer holds its cluster up beyond the time for a recovery since `start`. */
export async function awaitLateReaction(sandbox: Sandbox, ruleset: Ruleset, start: World): Promise<void> {
  const watch = RecoveryWatch.from(start, { ...ruleset, everyTimer: false }).at(sandbox.world);
  if (watch.isLate || (watch.delay?.due ?? 0) <= watch.horizon) return;

  await watch.follow(stepsOf(sandbox, LATE_STEP_MS), { assess: ({ pending }) => (pending ? 'busy' : 'ready') });
}
