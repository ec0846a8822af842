import { cancelMachineEvents, pendingEvents } from '../kernel/events';
import { record } from '../kernel/history';
import { plain } from '../kernel/plain';
import { setEntry } from '../kernel/records';
import type { Machine, MachineSnapshot, MachineState } from '../world/machine';
import type { World } from '../world/world';
import { hypervisorOf, imagesOf, logDomainStart, nextDomainId, nextTap } from './domain';
import { lookup, peekInode } from './files';
import { powerOffKeepingWrites, thaw } from './power';
import { markSystemHeld, releaseSystem } from './system';

/** Captures a guest's state: its system disk and, if it is running, its memory and pending events. */
export function stateOf(world: World, machine: Machine): MachineState {
  const { snapshots: _own, saved: _memory, ...state } = plain(machine);
  if (state.power === 'off' || state.frozen) return state;
  const events = pendingEvents(world).filter((event) => event.machine === state.name);
  return { ...state, frozen: events.map((event) => ({ ...event, time: event.time - world.now })) };
}

/**
 * Restores a guest from a saved state. Its terminal sessions and connections end, and its hypervisor settings are kept.
 * The guest then shares objects with the saved state, so it must not be modified in the same transaction.
 */
export function restoreState(world: World, machine: Machine, given: MachineState): void {
  const { name, domainId, autostart, snapshots, powerControl, load, domain, uuid } = plain(machine);
  const { domainId: _id, powerControl: _control, load: _load, ...state } = plain(given);
  const host = hypervisorOf(world);
  const isOn = state.power !== 'off';
  const stays = ({ pid }: { pid: number }) => !state.processes[pid]?.session;
  if (host) releaseSystem(world, host, machine);
  machine.offReason = 'from snapshot';
  powerOffKeepingWrites(world, name);
  cancelMachineEvents(world, name);
  const restored: Machine = {
    ...state,
    name,
    autostart,
    snapshots,
    ...(uuid && { uuid }),
    ...(powerControl && { powerControl }),
    ...(load && { load }),
    ...(domain?.config === null && { domain }),
    ...(isOn ? host && { domainId: domainId ?? nextDomainId(host) } : { offReason: 'from snapshot' }),
    processes: Object.fromEntries(Object.entries(state.processes).filter(([, process]) => stays(process))),
    logins: state.logins.map((login) => ({ ...login, until: login.until ?? world.now })),
    network: {
      ...state.network,
      nics: state.network.nics.map((nic) => (host && isOn && !domainId ? { ...nic, tap: nextTap(host) } : nic)),
      sockets: state.network.sockets.filter(stays),
      ...(state.network.connections && { connections: state.network.connections.filter(stays) }),
    },
  };
  setEntry(world.machines, name, restored);
  if (host) markSystemHeld(host, restored);
  if (host && isOn && domainId === undefined) logDomainStart(world, host, restored);
  if (restored.power !== 'paused') thaw(world, restored);
}

/** Takes a snapshot of a guest and its private disks. Shared disks and network storage are not included. */
export function takeSnapshot(world: World, machine: Machine, name: string, description: string): MachineSnapshot {
  const host = hypervisorOf(world);
  const own = imagesOf(machine).flatMap(({ source, shared }) => {
    const file = host && peekInode(host, source);
    return file?.kind === 'file' && !shared ? [[source, plain(file).extents ?? []] as const] : [];
  });
  const snapshot: MachineSnapshot = {
    name,
    createdAt: world.now,
    parent: machine.snapshots.find((entry) => entry.current)?.name ?? null,
    current: true,
    description,
    state: Object.freeze(stateOf(world, machine)),
    images: Object.fromEntries(own),
  };
  machine.snapshots.push(snapshot);
  makeCurrent(machine, name);
  record(world, 'machine.snapshot', machine.name, { snapshot: name });
  return snapshot;
}

export function makeCurrent(machine: Machine, name: string | null): void {
  for (const entry of machine.snapshots) entry.current = entry.name === name;
}

/** Reverts a guest and its private disks to a snapshot. The guest must not be modified in the same transaction. */
export function revertSnapshot(world: World, machine: Machine, snapshot: MachineSnapshot): void {
  const host = hypervisorOf(world);
  for (const [path, extents] of Object.entries(snapshot.images ?? {})) {
    const file = host && lookup(host, path);
    if (file?.kind === 'file') file.extents = extents;
  }
  makeCurrent(machine, snapshot.name);
  restoreState(world, machine, snapshot.state);
  record(world, 'machine.reverted', machine.name, { snapshot: snapshot.name });
}

/** Deletes a snapshot and attaches its child snapshots to its parent. */
export function deleteSnapshot(machine: Machine, name: string): void {
  const gone = machine.snapshots.find((entry) => entry.name === name);
  if (!gone) return;
  if (gone.current) makeCurrent(machine, gone.parent);
  for (const entry of machine.snapshots) if (entry.parent === name) entry.parent = gone.parent;
  machine.snapshots = machine.snapshots.filter((entry) => entry.name !== name);
}
