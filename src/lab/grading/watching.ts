/** Lets the judge's watch end the trials that have no clients of their own: scripted ones, and searches for weaknesses. */
import { RecoveryWatch } from '../../analysis/recovery/watch';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

const LATE_STEP_MS = 5_000;

/** Runs a copy until `isReached`, or until its cluster has had its time and waits for nothing. */
export async function awaitOutcome(
  sandbox: Sandbox,
  isReached: () => boolean,
  { stepMs, allowedMs }: { stepMs: Millis; allowedMs?: Millis },
): Promise<void> {
  const watch = RecoveryWatch.from(sandbox.world, { allowedMs });
  const advance = async () => {
    await sandbox.wait(stepMs);
    return sandbox.world;
  };

  await watch.follow(advance, {
    assess: ({ isLate, pending }) => (isLate && !pending ? 'ready' : 'busy'),
    isTimeUp: ({ isOutOfTime }) => isOutOfTime || isReached(),
  });
}

/** Calls `wait` until it gives false, for as long as a timer holds the cluster up beyond the time for a recovery since `start`. */
export async function awaitLateReaction(
  sandbox: Sandbox,
  start: World,
  wait: (ms: Millis) => Promise<boolean>,
): Promise<void> {
  const watch = RecoveryWatch.from(start, { ignoresExtraTimers: true }).at(sandbox.world);
  if (watch.isLate || (watch.delay?.due ?? 0) <= watch.horizon) return;

  let goesOn = true;
  const advance = async () => {
    goesOn = await wait(LATE_STEP_MS);
    return sandbox.world;
  };
  await watch.follow(advance, {
    assess: ({ pending }) => (pending ? 'busy' : 'ready'),
    isTimeUp: ({ isOutOfTime }) => isOutOfTime || !goesOn,
  });
}
