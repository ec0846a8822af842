import { type Attempt, type Copy, tracePassed, traceRefused, untraced } from '../../../kernel/trace';
import { findDevice } from '../../../storage/devices';
import { isReadable, readDisk, slotOf } from './disk';

type Check = (copy: Copy, device: string) => boolean;

export const hasDevice: Check = ({ world, machine }, device) => {
  if (!findDevice(machine, device)) return traceRefused('device.missing', machine.name, device);
  if (!untraced(() => isReadable(world, machine, device))) return traceRefused('device.io', machine.name, device);
  tracePassed('device', machine.name);
  return true;
};

export const hasHeader: Check = (copy, device) => {
  const { world, machine } = copy;
  if (!hasDevice(copy, device)) return false;
  if (!untraced(() => readDisk(world, machine, device)))
    return traceRefused('sbd-header.missing', machine.name, device);
  tracePassed('sbd-header', machine.name);
  return true;
};

export function hasSlot(node: string): Check {
  return (copy, device) => {
    const disk = hasHeader(copy, device) && untraced(() => readDisk(copy.world, copy.machine, device));
    if (!disk) return false;
    return slotOf(disk, node) !== undefined || traceRefused('slot.missing', copy.machine.name, node, device);
  };
}

export const majorityOf = (devices: readonly string[]): number => Math.floor(devices.length / 2) + 1;

/** Succeeds if `needed` disks pass a check. Otherwise it stops where the first failing disk does. */
export const sbdAttempt = (devices: readonly string[], check: Check, needed = devices.length): Attempt => ({
  kind: 'sbd',
  target: devices.join(', '),
  repeat(copy) {
    const failing = untraced(() => devices.filter((device) => !check(copy, device)));
    return devices.length - failing.length >= needed || failing.every((device) => check(copy, device));
  },
});
