import type { Fault } from '../../faults/fault';
import { injectFault } from '../../faults/inject';
import type { Machine } from '../../world/machine';
import type { Sandbox } from '../grading/sandbox';
import type { StressFault } from './scenarios';
import { roleOn } from './services';
import { storageServers, type Topology } from './topology';

/** A primitive that was killed, which the cluster may still believe to be running. */
export interface Killed {
  readonly resource: string;
  readonly machine: string;
}

/** How long everything stays off in a cold restart. */
const DARK_MS = 5_000;

/** Applies a fault. Returns what it killed, if anything, or false if it can't happen in this world. */
export async function inject(sandbox: Sandbox, topology: Topology, fault: StressFault): Promise<Killed | boolean> {
  const apply = (...faults: Fault[]) =>
    sandbox.runtime.transact((world) => faults.every((each) => injectFault(world, each) === null));
  switch (fault.kind) {
    case 'power-off':
    case 'storage-server':
    case 'quorum-device':
      return apply({ kind: 'power', machine: fault.machine, action: 'off' });
    case 'freeze':
      return apply({ kind: 'power', machine: fault.machine, action: 'freeze' });
    case 'isolate':
      return apply({ kind: 'link', from: fault.machine, cut: true });
    case 'split': {
      const [one, other] = fault.sides;
      return apply(...one.flatMap((from) => other.map((to): Fault => ({ kind: 'link', from, to, cut: true }))));
    }
    case 'storage-path':
      return apply({ kind: 'link', network: fault.network, from: fault.machine, to: fault.server, cut: true });
    case 'cold-restart': {
      const { nodes, quorumDevices } = topology;
      const all = [...new Set([...storageServers(topology), ...quorumDevices, ...nodes.map(({ machine }) => machine)])];
      apply(...all.map((machine): Fault => ({ kind: 'power', machine, action: 'off' })));
      await sandbox.wait(DARK_MS);
      return apply(...all.map((machine): Fault => ({ kind: 'power', machine, action: 'on' })));
    }
    case 'move':
      return move(sandbox, topology, fault.service, fault.machine);
    case 'kill': {
      const { resource } = fault;
      const holders = topology.nodes.map(({ machine }) => sandbox.world.machines[machine] as Machine);
      const holder =
        holders.find((machine) => roleOn(machine, resource) === 'promoted') ??
        holders.find((machine) => roleOn(machine, resource));
      if (!holder) return false;
      const machine = holder.name;
      if (apply({ kind: 'process', machine, resource, action: 'kill' })) return { resource, machine };
      // An address or a mount has no process. Its agent removes it, behind the cluster's back.
      const command = `crm_resource --resource ${resource} --force-stop --force`;
      return (await sandbox.type({ machine, command })).status === 0 && { resource, machine };
    }
  }
}

/** A ban is used, because a preference would lose against infinite stickiness. */
async function move(sandbox: Sandbox, { nodes, services }: Topology, id: string, machine: string): Promise<boolean> {
  const target = nodes.find((each) => each.machine === machine);
  const voter = target?.isRemote
    ? nodes.find(({ cluster, isRemote }) => cluster === target.cluster && !isRemote)
    : target;
  const role = services.find((each) => each.id === id)?.kind === 'promotable' ? ' role="Promoted"' : '';
  const ban = `<rsc_location id="stress-test" rsc="${id}"><rule id="stress-test-rule" score="-INFINITY"${role}>
<expression id="stress-test-node" attribute="#uname" operation="ne" value="${target?.name}"/></rule></rsc_location>`;
  const command = 'cibadmin --create --scope constraints --xml-pipe';
  return (await sandbox.command(voter?.machine ?? machine, command, { stdin: ban, limit: 60_000 })).status === 0;
}

/**
 * Fencing by reboot switches a dead machine on again. It is switched off before it has booted, or its return would hide
 * that the others can't take over.
 */
export function keepOff({ runtime, world }: Sandbox, dead: readonly string[]): void {
  for (const machine of dead.filter((name) => world.machines[name]?.power !== 'off'))
    runtime.transact((draft) => injectFault(draft, { kind: 'power', machine, action: 'off' }));
}
