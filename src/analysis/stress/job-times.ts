/** Plays each job in a copy, to find those that make another cluster of it. Load it with `import()`. */

import type { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import { RECOVERY_MS } from '../recovery/watch';
import { advanceClocks, type Setting } from './clocks';
import { hasChanged } from './job-traces';
import { finishJobs, scriptsOn } from './running-jobs';
import { scheduledJobsOn } from './scheduled-jobs';
import type { LaterTime } from './topology';

interface Outcome {
  /** At any time, even if the job undoes it later. */
  changes: boolean;
  ends: boolean;
}

async function outcomeOf(sandbox: Sandbox, baseline: Setting, time: LaterTime): Promise<Outcome> {
  const start = sandbox.world;
  const outcome = { changes: false, ends: false };
  const player = {
    get world() {
      return sandbox.world;
    },
    async advanceTo(until: number) {
      const before = sandbox.world;
      await sandbox.runtime.run(until);
      outcome.changes ||= hasChanged(start, before, sandbox.world);
    },
  };
  try {
    await advanceClocks(sandbox, baseline, time);
    outcome.ends = !(await finishJobs(player, time.jobs ?? []));
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
  }
  return outcome;
}

function merged(times: readonly LaterTime[]): LaterTime[] {
  return [...Map.groupBy(times, ({ at }) => at)]
    .map(([at, same]) => {
      const jobs = [...new Set(same.flatMap(({ jobs = [] }) => jobs))];
      return { at, rules: same.flatMap(({ rules }) => rules), ...(jobs.length > 0 && { jobs }) };
    })
    .sort((a, b) => a.at - b.at);
}

function jobsOf({ world, topology }: Setting & { world: World }) {
  const machines = Object.values(world.machines).filter(({ power }) => power === 'running');
  const scheduled = machines.flatMap((machine) => scheduledJobsOn(machine, world.epoch + world.now));
  const running = machines
    .flatMap(scriptsOn)
    .filter(({ unit }) => !topology.primitives.some(({ type }) => unit === type || unit === `${type}.service`));

  return { scheduled, running };
}

/** Whether a job runs, or is due before the cluster would have recovered from two faults in a row. */
export function mayRunJobs(baseline: Setting & { world: World }): boolean {
  const { scheduled, running } = jobsOf(baseline);
  const { epoch, now } = baseline.world;

  return running.length > 0 || scheduled.some(({ due }) => due <= epoch + now + 2 * RECOVERY_MS);
}

/** The times of the CIB's rules, and those of the jobs that change something or don't end. */
export async function timesWithJobs(
  baseline: Setting & { world: World },
  newCopy: () => Sandbox,
): Promise<LaterTime[]> {
  const { world, topology } = baseline;
  const now = world.epoch + world.now;
  const timeOf = (name: string, due: number): LaterTime => ({ at: Math.ceil(due / 1000), rules: [], jobs: [name] });
  const { scheduled, running } = jobsOf(baseline);
  const candidates = [
    ...merged(scheduled.map(({ name, due }) => timeOf(name, due))).map((time) => ({ time, mustEnd: true })),
    // A service is meant to run for ever.
    ...running.map(({ name, cronStart }) => ({ time: timeOf(name, now), mustEnd: cronStart !== undefined })),
  ];

  const times = [...topology.times];
  for (const { time, mustEnd } of candidates) {
    const { changes, ends } = await outcomeOf(newCopy(), baseline, time);
    if (ends ? changes : mustEnd) times.push(time);
  }
  return merged(times);
}
