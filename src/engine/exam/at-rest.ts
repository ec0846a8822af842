import { clustersOf } from '../../analysis/facts/clusters';
import { ruleTimes } from '../../pacemaker/scheduler/values/rule-times';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { AHEAD_MS_MAX, isSameCluster } from './same-cluster';

/** The trials of a test that is pressed at the last moment still take simulated time. */
const TRIALS_MS = 20 * 60_000;
const WINDOW_MS = AHEAD_MS_MAX + TRIALS_MS;
const CHECK_MS = 30_000;

function isRuleDue(world: World): boolean {
  const now = Math.floor((world.epoch + world.now) / 1000);
  const cibs = clustersOf(world).map(({ cib }) => cib);
  return ruleTimes(cibs, now).some(({ at }) => at <= now + WINDOW_MS / 1000);
}

async function isJobDue({ machines, epoch, now }: World): Promise<boolean> {
  const { scheduledJobsOn } = await import('../../analysis/stress/scheduled-jobs');
  return Object.values(machines)
    .flatMap((machine) => scheduledJobsOn(machine, epoch + now))
    .some(({ due }) => due <= epoch + now + WINDOW_MS);
}

/**
 * Whether a cluster stays as it is when left alone. If a timer, a cron job or a failure timeout is about to change it,
 * then a test that begins later meets that change at another point, and can't be run ahead. A date rule or a job
 * may change nothing in an idle cluster and still decide a trial, so none may be due.
 */
export async function isAtRest(world: World): Promise<boolean> {
  if (isRuleDue(world) || (await isJobDue(world))) return false;
  const copy = new Sandbox(world);
  const start = copy.world;
  for (let idled = CHECK_MS; idled <= WINDOW_MS; idled += CHECK_MS) {
    await copy.runtime.run(start.now + idled);
    if (!isSameCluster(start, copy.world)) return false;
  }
  return true;
}
