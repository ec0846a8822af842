import type { Fault } from '../../faults/fault';
import type { ClusterFault } from './faults';

/** The command of the fault `standby`, and the one that ends it. */
export const STANDBY = { command: 'crm_standby --update on', undo: 'crm_standby --delete' };

/** The simulator's faults that a fault consists of. A kill has none until it is known where its resource runs. */
export function injectionsOf(fault: ClusterFault): Fault[] {
  switch (fault.kind) {
    case 'power-off':
    case 'storage-server':
    case 'quorum-device':
      return [{ kind: 'power', machine: fault.machine, action: 'off' }];
    case 'freeze':
    case 'reset':
    case 'reboot':
      return [{ kind: 'power', machine: fault.machine, action: fault.kind }];
    case 'quorum-device-reset':
      return [{ kind: 'power', machine: fault.machine, action: 'reset' }];
    case 'panic':
      return [{ kind: 'power', machine: fault.machine, action: 'crash' }];
    case 'corosync':
      return [{ kind: 'process', machine: fault.machine, name: 'corosync', action: 'kill' }];
    case 'fence-outage':
      return [{ kind: 'fence', machine: fault.machine, state: 'fails' }];
    case 'isolate':
      return [{ kind: 'link', from: fault.machine, cut: true }];
    case 'split': {
      const [one, other] = fault.sides;
      return one.flatMap((from) => other.map((to): Fault => ({ kind: 'link', from, to, cut: true })));
    }
    case 'link': {
      const { machine: from, peers, network } = fault;
      return peers.map((to) => ({ kind: 'link', ...(network && { network }), from, to, cut: true }));
    }
    case 'network-outage':
      return [{ kind: 'link', network: fault.network, from: fault.machine, cut: true }];
    case 'storage-path':
      return [{ kind: 'link', network: fault.network, from: fault.machine, to: fault.server, cut: true }];
    case 'uplink':
      return [{ kind: 'cable', machine: fault.machine, nic: fault.nic, plugged: false }];
    case 'kill':
    case 'standby':
      return [];
  }
}
