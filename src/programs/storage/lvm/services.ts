import { entryOf } from '../../../kernel/records';
import { autoactivate } from '../../../storage/lvm/autoactivation';
import { onCopied } from '../../../storage/lvm/move-completion';
import { raid1 } from '../../../storage/lvm/raid';
import { snapshotDrivers } from '../../../storage/lvm/snapshot';
import type { Machine } from '../../../world/machine';
import type { Services } from '../../kit/family';

export const services: Services = {
  blockDrivers: { ...snapshotDrivers, raid1 },
  handlers: {
    'lvm.copied': (world, copy) => onCopied({ world, machine: entryOf(world.machines, copy.machine) as Machine }, copy),
    'udev.added': (world, { machine, devices }) =>
      autoactivate({ world, machine: entryOf(world.machines, machine) as Machine }, devices),
  },
};
