import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { changedMachines } from './changed-machines';
import { type EventHandlers, schedule } from './events';
import type { Reaction } from './kernel';
import { entriesOf } from './large-table';
import { entryOf } from './records';

declare module './events' {
  interface EventMap {
    /** Something that affects reachability has changed: power, NICs, addresses, firewalls, path filters or link faults. */
    'connectivity.changed': Record<string, never>;
  }
}

/** Notifies everything that depends on the network, at the current time. */
function connectivityChanged(world: World): void {
  schedule(world, 0, 'connectivity.changed', {}, { key: 'connectivity.changed' });
}

/**
 * Detects changes of reachability by comparing references, so that code that changes the network needn't announce it.
 */
export const connectivityReaction: Reaction = {
  concerns(before, after) {
    if (before === after) return false;
    if (before.faults !== after.faults || before.networks !== after.networks) return true;
    return changedMachines(before, after).some(({ old, now }) => differs(old, now));
  },
  react: connectivityChanged,
};

/** A default handler, for worlds in which nothing depends on the network. */
export const handlers: EventHandlers = { 'connectivity.changed': () => {} };

/** The ARP table is kept only for `arp` and `ip neighbour` to show, and each connection refreshes it. */
export function isSameNetwork(then: Machine['network'] | undefined, now: Machine['network'] | undefined): boolean {
  if (then === now) return true;
  if (!then || !now) return false;
  const keys = [...Object.keys(then), ...Object.keys(now)] as (keyof Machine['network'])[];
  return keys.every((key) => key === 'neighbours' || then[key] === now[key]);
}

/** `rp_filter` is kept here, and decides whether an answer may take another way back. */
const INTERFACE_PARAMETERS = ['proc', 'sys', 'net', 'ipv4', 'conf'];

const childOf = (inode: Inode | undefined, name: string) =>
  inode?.kind === 'directory' ? entryOf(entriesOf(inode), name) : undefined;

function differsAt(then: Inode | undefined, now: Inode | undefined, [name, ...rest]: readonly string[]): boolean {
  if (then === now) return false;
  return name === undefined || differsAt(childOf(then, name), childOf(now, name), rest);
}

function differs(then: Machine | undefined, now: Machine | undefined): boolean {
  if (!isSameNetwork(then?.network, now?.network) || then?.power !== now?.power || then?.boot !== now?.boot)
    return true;
  if (differsAt(then?.root, now?.root, INTERFACE_PARAMETERS)) return true;
  // A daemon stopped by a signal doesn't respond.
  const pid = now?.corosync?.pid;
  return pid !== undefined && then?.processes[pid]?.state !== now?.processes[pid]?.state;
}
