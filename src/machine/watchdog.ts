/**
 * A guest's hardware watchdog. Once armed, it resets the machine unless it is fed in time, even after a kernel panic.
 */
import { cancelEvent, pendingEvents, schedule } from '../kernel/events';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';

declare module '../kernel/events' {
  interface EventMap {
    'watchdog.expired': { machine: string };
  }
}

/** The watchdog's default timeout. */
export const HEARTBEAT_MS = 30_000;

const keyOf = ({ name }: Machine) => `watchdog:${name}`;

export function feedWatchdog(world: World, machine: Machine, timeout: Millis): void {
  schedule(
    world,
    timeout,
    'watchdog.expired',
    { machine: machine.name },
    { machine: machine.name, key: keyOf(machine) },
  );
}

export function disarmWatchdog(world: World, machine: Machine): void {
  cancelEvent(world, keyOf(machine));
}

/** Returns the ms until the watchdog resets the machine if it is not fed again, or undefined if it is not armed. */
export function watchdogTimeLeft(world: World, machine: Machine): Millis | undefined {
  if (machine.sbd && !machine.sbd.withoutWatchdog) return machine.sbd.watchdogMs;
  const expiry = pendingEvents(world).find(({ key }) => key === keyOf(machine));
  return expiry && expiry.time - world.now;
}
