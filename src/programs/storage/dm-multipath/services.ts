import { entryOf } from '../../../kernel/records';
import type { ServiceBehaviour } from '../../../machine/service';
import { multipath } from '../../../storage/multipath';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';
import { checkPaths, stopQueueing } from './checker';
import { Config } from './config';
import { assemble, pathsOf, reconfigure, UNIT } from './maps';

function configure(world: World, machine: Machine): void {
  reconfigure(world, machine);
  checkPaths(world, machine);
}

/** Maps are the kernel's: they stay when it goes. */
const multipathd: ServiceBehaviour = {
  start(world, machine) {
    configure(world, machine);
    if (new Config(machine).hasFailed) return { kind: 'failed', status: 1, after: 20 };
    return { kind: 'starting', readyAfter: 50 };
  },
  stop: () => 20,
  ended() {},
  reload: configure,
};

export const services: Services = {
  units: { [UNIT]: multipathd },
  blockDrivers: { multipath },
  handlers: {
    'udev.added'(world, { machine: name, devices }) {
      const machine = entryOf(world.machines, name);
      if (!machine?.units[UNIT]?.mainPid) return;
      assemble(
        world,
        machine,
        pathsOf(machine).filter((path) => devices.includes(path.name)),
        false,
        'kept',
      );
      checkPaths(world, machine);
    },
    // A target may have taken a LUN away, which its sessions don't notice.
    'iscsi.review'(world) {
      for (const machine of Object.values(world.machines)) if (machine.units[UNIT]?.mainPid) checkPaths(world, machine);
    },
    'multipath.retries-over'(world, { machine: name, map }) {
      const machine = entryOf(world.machines, name);
      if (machine?.units[UNIT]?.mainPid) stopQueueing(world, machine, map);
    },
    'iscsi.changed'(world, { machine: name }) {
      const machine = entryOf(world.machines, name);
      if (machine?.units[UNIT]?.mainPid) checkPaths(world, machine);
    },
  },
};
