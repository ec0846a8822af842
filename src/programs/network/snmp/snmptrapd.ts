import { logTo } from '../../../machine/log';
import type { ServiceBehaviour } from '../../../machine/service';
import { closeSockets, listen } from '../../../network/sockets';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';

export const UNIT = 'snmptrapd.service';
export const PORT = 162;

export function log(world: World, machine: Machine, message: string): void {
  logTo(world, machine, { identifier: 'snmptrapd', pid: machine.units[UNIT]?.mainPid ?? null, unit: UNIT, message });
}

const snmptrapd: ServiceBehaviour = {
  start(world, machine, pid) {
    const listens = listen(machine, {
      protocol: 'udp',
      address: '0.0.0.0',
      port: PORT,
      process: 'snmptrapd',
      pid,
      unit: UNIT,
    });
    log(
      world,
      machine,
      listens ? 'NET-SNMP version 5.9.1' : `couldn't open udp:${PORT} -- errno 98 ("Address already in use")`,
    );
    return listens ? { kind: 'starting', readyAfter: 60 } : { kind: 'failed', status: 1, after: 60 };
  },
  stop: () => 10,
  ended: (_world, machine) => closeSockets(machine, UNIT),
};

export const services: Services = { units: { [UNIT]: snmptrapd } };
