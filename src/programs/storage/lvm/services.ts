import { autoactivate } from '../../../storage/lvm/autoactivation';
import { snapshotDrivers } from '../../../storage/lvm/snapshot';
import type { Machine } from '../../../world/machine';
import type { Services } from '../../kit/family';

export const services: Services = {
  blockDrivers: snapshotDrivers,
  handlers: {
    'udev.added': (world, { machine, devices }) =>
      autoactivate({ world, machine: world.machines[machine] as Machine }, devices),
  },
};
