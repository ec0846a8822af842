import type { Fault } from '../../faults/fault';
import { schedule } from '../../kernel/events';
import type { Fork } from './fork';
import { kill } from './kill';
import { faultTitle } from './messages';
import { move, slowStart } from './move';
import { reboot } from './reboot';
import { killBehindRouter, rebootRouter } from './routers';
import type { StressFault } from './scenarios';
import { secondFault } from './second-fault';
import type { Skip } from './skip';
import { storageServers } from './topology';

/** How long everything stays off in a cold restart. */
const DARK_MS = 5_000;

/** The simulator's faults that a fault of one step consists of. */
export function breakdownOf(fault: StressFault): Fault[] {
  switch (fault.kind) {
    case 'power-off':
    case 'storage-server':
    case 'quorum-device':
      return [{ kind: 'power', machine: fault.machine, action: 'off' }];
    case 'freeze':
      return [{ kind: 'power', machine: fault.machine, action: 'freeze' }];
    case 'isolate':
      return [{ kind: 'link', from: fault.machine, cut: true }];
    case 'split': {
      const [one, other] = fault.sides;
      return one.flatMap((from) => other.map((to): Fault => ({ kind: 'link', from, to, cut: true })));
    }
    case 'storage-path':
      return [{ kind: 'link', network: fault.network, from: fault.machine, to: fault.server, cut: true }];
    case 'uplink':
      return [{ kind: 'cable', machine: fault.machine, nic: fault.nic, plugged: false }];
    default:
      return [];
  }
}

/** Applies a fault, and lets the cluster deal with it. Returns the reason if it can't happen in this world. */
export async function perform(fork: Fork, fault: StressFault): Promise<Skip | null> {
  const { isVrrp } = fork.baseline.topology;
  switch (fault.kind) {
    case 'kill':
      return isVrrp ? killBehindRouter(fork, fault.resource) : kill(fork, fault.resource);
    case 'move':
      return move(fork, fault.service, fault.machine);
    case 'slow-start':
      return slowStart(fork, fault);
    case 'reboot':
      return isVrrp ? rebootRouter(fork, fault.machine) : reboot(fork, fault.machine);
    case 'second-fault':
      return secondFault(fork, fault);
  }
  fork.tell(faultTitle(fault));
  if (fault.kind === 'isolate') fork.observer.isolated.add(fault.machine);
  if (fault.kind === 'power-off') fork.dead.push(fault.machine);
  if (fault.kind === 'cold-restart') await coldRestart(fork);
  else if (fault.kind === 'rule-time')
    fork.sandbox.runtime.transact((world) => {
      world.epoch = Math.max(world.epoch, fault.at * 1000 - world.now);
      // The recheck timer would have expired on the way there.
      for (const { machine } of fork.baseline.topology.nodes) schedule(world, 0, 'pacemaker.recheck', { machine });
    });
  else if (!fork.inject(...breakdownOf(fault))) return 'gone';
  await fork.settle();
  return null;
}

async function coldRestart(fork: Fork): Promise<void> {
  const { topology } = fork.baseline;
  const nodes = topology.nodes.map(({ machine }) => machine);
  const all = [...new Set([...storageServers(topology), ...topology.quorumDevices, ...nodes])];
  fork.inject(...all.map((machine): Fault => ({ kind: 'power', machine, action: 'off' })));
  await fork.sandbox.wait(DARK_MS);
  fork.inject(...all.map((machine): Fault => ({ kind: 'power', machine, action: 'on' })));
}
