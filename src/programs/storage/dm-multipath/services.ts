import { entryOf } from '../../../kernel/records';
import type { ServiceBehaviour } from '../../../machine/service';
import { multipath } from '../../../storage/multipath';
import type { Services } from '../../kit/family';
import { Config } from './config';
import { assemble, checkPaths, pathsOf, reconfigure, UNIT } from './maps';

/** Maps are the kernel's: they stay when it goes. */
const multipathd: ServiceBehaviour = {
  start(world, machine) {
    reconfigure(world, machine);
    if (new Config(machine).hasFailed) return { kind: 'failed', status: 1, after: 20 };
    return { kind: 'starting', readyAfter: 50 };
  },
  stop: () => 20,
  ended() {},
  reload: reconfigure,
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
    'iscsi.changed'(world, { machine: name }) {
      const machine = entryOf(world.machines, name);
      if (machine?.units[UNIT]?.mainPid) checkPaths(world, machine);
    },
  },
};
