import { isWaived, LENIENT_AGENTS } from '../../kernel/waivers';
import { isListenerSuspended } from '../../machine/process-records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** The kernel still accepts connections for a frozen server, so the client that fetches its status page waits. */
export function statusPageHangs(world: World, machine: Machine, url: string): boolean {
  return !isWaived(world, LENIENT_AGENTS) && isListenerSuspended(machine, Number(/:(\d+)/.exec(url)?.[1] ?? 80));
}
