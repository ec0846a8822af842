/**
 * A guest's hardware watchdog. Once armed, it resets the machine unless it is fed in time, even after a kernel panic.
 */
import { cancelEvent, pendingEvents, schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { descendant } from '../xml/walk';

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
  const expiry = pendingEvents(world).find(({ key }) => key === keyOf(machine));
  if (expiry) return expiry.time - world.now;
  return machine.sbd && !machine.sbd.withoutWatchdog ? machine.sbd.watchdogMs : undefined;
}

/** What the hypervisor does when the watchdog expires, in the words of the domain's XML. */
export function watchdogAction(machine: Machine): string {
  const domain = plain(machine.domain);
  const definition = domain?.live ?? domain?.config;
  return (definition && descendant(definition, 'devices', 'watchdog')?.attributes.action) ?? 'reset';
}

/** Whether sbd feeds a watchdog that would stop the machine even if its kernel hung. */
export const isGuardedByWatchdog = (machine: Machine): boolean =>
  !!machine.sbd &&
  !machine.sbd.withoutWatchdog &&
  !machine.sbd.usesSoftdog &&
  ['reset', 'poweroff', 'pause'].includes(watchdogAction(machine));
