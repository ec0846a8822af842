import { devicesOn } from '../../storage/devices';
import type { Machine } from '../../world/machine';
import type { Content, Extent } from '../../world/medium';
import type { BlockDevice } from '../../world/storage';

/** A disk, partition or logical volume: where it lies, and the devices that each machine has for it. */
export interface Layer {
  readonly id: string;
  /** Of the rows for its content. */
  readonly depth: number;
  /** The whole disk's. Undefined if they can't be read. */
  readonly extents: readonly Extent[] | undefined;
  readonly offset: number;
  readonly devicesOn: (machine: Machine) => readonly BlockDevice[];
}

export const contentOf = ({ extents, offset }: Layer): Content | undefined =>
  extents?.find((extent) => extent.offset === offset)?.content;

export const devicesAbove = (machine: Machine, devices: readonly BlockDevice[]): BlockDevice[] => [
  ...new Set(devices.flatMap(({ name }) => devicesOn(machine, name))),
];

/** Adds the multipath and DRBD devices that show the same content. */
export const withAliases = (machine: Machine, devices: readonly BlockDevice[]): BlockDevice[] => [
  ...devices,
  ...devicesAbove(machine, devices).filter(({ type, backing }) => type === 'mpath' || backing.driver === 'drbd'),
];
