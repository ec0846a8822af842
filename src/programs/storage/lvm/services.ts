import { entryOf } from '../../../kernel/records';
import { autoactivate } from '../../../storage/lvm/autoactivation';
import { raid1 } from '../../../storage/lvm/raid';
import { snapshotDrivers } from '../../../storage/lvm/snapshot';
import type { Machine } from '../../../world/machine';
import type { Services } from '../../kit/family';

export const services: Services = {
  blockDrivers: { ...snapshotDrivers, raid1 },
  handlers: {
    'udev.added': (world, { machine, devices }) =>
      autoactivate({ world, machine: entryOf(world.machines, machine) as Machine }, devices),
  },
};
