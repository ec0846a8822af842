/** Shows a weakness that the review has only read from a machine, such as a setting that was not saved. */
import { observe } from '../../analysis/judge/observe';
import { RECOVERY_MS } from '../../analysis/recovery/watch';
import { reviewCluster } from '../../analysis/review';
import { forkOf } from '../../analysis/stress/baseline';
import { injectFault } from '../../faults/inject';
import { entryOf } from '../../kernel/records';
import { actionTitle } from '../../search/messages';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { Comparison } from './failure';
import { keepMoment } from './moments';

function troublesIn(world: World): string[] {
  const down = observe(world).services.flatMap(({ service, problem }) => (problem ? service.id : []));
  return [...down, ...reviewCluster(world).findings.map(({ key }) => key)];
}

async function reboot(world: World, machine: string) {
  const sandbox = forkOf(world);
  const moments: [World, ...World[]] = [sandbox.world];
  sandbox.runtime.onLeave = (moment) => keepMoment(moments, moment);
  sandbox.runtime.transact((draft) => injectFault(draft, { kind: 'power', machine, action: 'reboot' }));
  await sandbox.wait(RECOVERY_MS);
  moments.push(sandbox.world);

  const before = troublesIn(world);
  return { moments, troubles: troublesIn(sandbox.world).filter((trouble) => !before.includes(trouble)) };
}

/** The first reboot among these machines that leaves a trouble which it doesn't leave in the healthy cluster. */
export async function harmfulReboot(
  machines: readonly string[],
  world: World,
  healthy: World,
): Promise<Pick<Comparison, 'scenario' | 'moments'> | undefined> {
  try {
    for (const machine of new Set(machines)) {
      if (entryOf(world.machines, machine)?.kind !== 'guest') continue;
      const { moments, troubles } = await reboot(world, machine);
      if (troubles.length === 0) continue;

      const usual = (await reboot(healthy, machine)).troubles;
      if (troubles.some((trouble) => !usual.includes(trouble)))
        return { scenario: actionTitle({ kind: 'reboot', machine }), moments };
    }
  } catch (error) {
    // The verdict stands without a replay if a program runs without end in the copy.
    if (!(error instanceof MistakeError)) throw error;
  }
  return undefined;
}
