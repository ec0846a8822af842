import { logTo } from '../../../machine/log';
import type { ServiceBehaviour } from '../../../machine/service';
import { closeSockets, listen } from '../../../network/sockets';
import type { Services } from '../../kit/family';
import { daemonSettings, UNIT } from './daemon';

/** The daemon on the host: it hears guests while it has its socket; what they ask for is done in `request.ts`. */
const fenceVirtd: ServiceBehaviour = {
  start(world, machine, pid) {
    const settings = daemonSettings(machine);
    const say = (message: string) => logTo(world, machine, { identifier: 'fence_virtd', unit: UNIT, pid, message });
    if (!settings) {
      say('Failed to initialize; configuration or plugins are missing');
      return { kind: 'failed', status: 1, after: 20 };
    }
    listen(machine, {
      protocol: 'udp',
      address: '0.0.0.0',
      port: settings.port,
      process: 'fence_virtd',
      pid,
      unit: UNIT,
    });
    say(`fence_virtd starting.  Listener: multicast  Backend: libvirt`);
    return { kind: 'starting', readyAfter: 60 };
  },
  stop: () => 50,
  ended: (_world, machine) => closeSockets(machine, UNIT),
};

export const services: Services = { units: { [UNIT]: fenceVirtd } };
