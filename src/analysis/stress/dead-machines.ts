/** Keeps machines that have lost power from coming back when fencing switches them on. */
import type { Fault } from '../../faults/fault';
import { pendingEvents } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';

const isFenceAgentRunning = ({ machines }: World) =>
  Object.values(machines).some(({ pacemaker }) => pacemaker?.fencer?.runs.length);

/** When the first of these machines leaves its firmware. Infinity if none is about to. */
export function nextBoot(world: World, machines: readonly string[]): Millis {
  const boot = pendingEvents(world).find(
    ({ type, machine }) => type === 'machine.boot' && machines.some((name) => name === machine),
  );
  return boot?.time ?? Number.POSITIVE_INFINITY;
}

/**
 * The faults that keep the `dead` machines from booting until the caller's `nextLook`.
 *
 * An agent that has switched a machine on must see it on, or it waits until its timeout. So the power stays on while
 * an agent runs. If the agent takes longer than the firmware, the machine is paused, like one that fails to boot.
 */
export function faultsToKeepDead(world: World, dead: readonly string[], nextLook: Millis): Fault[] {
  return dead.flatMap((machine): Fault[] => {
    const power = entryOf(world.machines, machine)?.power;
    if (power === 'off') return [];
    if (!isFenceAgentRunning(world)) return [{ kind: 'power', machine, action: 'off' }];

    const wouldReturn = power === 'running' || nextBoot(world, [machine]) <= nextLook;
    return wouldReturn ? [{ kind: 'power', machine, action: 'pause' }] : [];
  });
}
