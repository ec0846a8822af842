/** systemd's units for devices. One gets a state when something names it, and then follows its device. */
import { cancelEvent, isPending, schedule } from '../kernel/events';
import { peekInode } from '../machine/files';
import { scheduleUnitDown } from '../machine/systemd/service-end';
import { isUp, peekUnit, setActive, unitLog, unitNames } from '../machine/systemd/state';
import { devicePathOf, unitType } from '../machine/unitfile';
import type { Machine } from '../world/machine';
import type { JobResult } from '../world/unit';
import type { World } from '../world/world';

const DEVICE_TIMEOUT_MS = 90_000;

const timeoutKey = ({ name }: Machine, unit: string) => `mount:${name}:${unit}`;

/** Limits how long a unit's start job waits for a device. */
export function awaitDevice(world: World, machine: Machine, unit: string, patience = DEVICE_TIMEOUT_MS): 'running' {
  const key = timeoutKey(machine, unit);
  if (!isPending(world, key) && Number.isFinite(patience))
    schedule(world, patience, 'mount.timeout', { machine: machine.name, unit }, { key, machine: machine.name });
  return 'running';
}

export const stopAwaiting = (world: World, machine: Machine, unit: string): void =>
  void cancelEvent(world, timeoutKey(machine, unit));

function isPlugged(machine: Machine, unit: string): boolean {
  const path = devicePathOf(unit);
  const nic = /^\/sys\/subsystem\/net\/devices\/(.+)/.exec(path)?.[1];
  if (nic !== undefined) return machine.network.nics.some(({ name }) => name === nic);
  return path.startsWith('/dev/') && /^(block|character)$/.test(peekInode(machine, path)?.kind ?? '');
}

/** Those of the units that are devices whose state is out of date. */
export const staleDeviceUnits = (machine: Machine, units = unitNames(machine)): string[] =>
  units.filter((unit) => unitType(unit) === 'device' && isPlugged(machine, unit) !== isUp(peekUnit(machine, unit)));

/** Brings device units up to date. Those that are bound to a device that has gone are stopped. */
export function followDevices(world: World, machine: Machine, units?: string[]): void {
  for (const unit of staleDeviceUnits(machine, units)) {
    const isThere = isPlugged(machine, unit);
    setActive(world, machine, unit, isThere ? 'active' : 'inactive', isThere ? 'plugged' : 'dead');
    if (!isThere) scheduleUnitDown(world, machine, unit, undefined, true);
  }
}

export function startDevice(world: World, machine: Machine, unit: string): JobResult | 'running' {
  if (!isPlugged(machine, unit)) return awaitDevice(world, machine, unit);
  stopAwaiting(world, machine, unit);
  followDevices(world, machine, [unit]);
  unitLog(world, machine, unit, `Found device ${devicePathOf(unit)}.`);
  return 'done';
}
