/** The faults that a cluster can meet, and what each does to a world. */
import type { Baseline } from '../analysis/stress/baseline';
import { breakdownOf } from '../analysis/stress/inject';
import { scenariosOf } from '../analysis/stress/scenarios';
import type { Fault } from '../faults/fault';
import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { Action, SearchFault } from './schedule';

const SHARED_KINDS = ['power-off', 'freeze', 'isolate', 'split', 'kill', 'storage-path', 'quorum-device'] as const;

export const votersOf = ({ topology }: Baseline): string[] =>
  topology.nodes.flatMap(({ machine, isRemote }) => (isRemote ? [] : machine));

export function faultsOf(baseline: Baseline): SearchFault[] {
  const voters = votersOf(baseline);
  return [
    ...scenariosOf(baseline, { kinds: SHARED_KINDS }).flatMap(({ faults }) => faults as SearchFault[]),
    ...(['reset', 'reboot', 'corosync', 'fence-outage'] as const).flatMap((kind) =>
      voters.map((machine) => ({ kind, machine })),
    ),
    ...voters.flatMap((machine) => linksOf(baseline, machine)),
    ...voters.flatMap((name) => networkOutagesOf(entryOf(baseline.world.machines, name) as Machine)),
    ...baseline.topology.quorumDevices.flatMap((machine): SearchFault[] =>
      voters.includes(machine) ? [] : [{ kind: 'quorum-device-reset', machine }],
    ),
  ];
}

function networkOutagesOf(machine: Machine): SearchFault[] {
  const shared = peerNetworks(machine);
  return machine.network.nics.flatMap(({ network, addresses }): SearchFault[] =>
    network && addresses.length > 0 && !shared.includes(network)
      ? [{ kind: 'network-outage', machine: machine.name, network }]
      : [],
  );
}

function linksOf(baseline: Baseline, machine: string): SearchFault[] {
  const { quorumDevices } = baseline.topology;
  const voters = votersOf(baseline);
  const peers = voters.filter((name) => name !== machine);
  const networks = peerNetworks(entryOf(baseline.world.machines, machine) as Machine);
  // The loss of an only network is a split, and two nodes have their links in common.
  const isCovered = networks.length < 2 || (voters.length === 2 && machine !== voters[0]);
  return [
    ...(isCovered ? [] : networks).map((network): SearchFault => ({ kind: 'link', machine, peers, network })),
    ...quorumDevices.flatMap((device): SearchFault[] =>
      voters.includes(device) ? [] : [{ kind: 'link', machine, peers: [device] }],
    ),
  ];
}

/** The networks that carry corosync or DRBD. */
function peerNetworks({ corosync, drbd = {}, network }: Machine): string[] {
  const used = [
    ...Object.values(corosync?.localAddresses ?? {}),
    ...Object.values(drbd).map(({ link }) => link?.local.address),
  ];
  return network.nics.flatMap((nic) =>
    nic.network && nic.addresses.some(({ address }) => used.includes(address)) ? nic.network : [],
  );
}

/** The simulator's faults that an action consists of. A kill has none until it is known where its resource runs. */
export function injectionsOf(action: Action): Fault[] {
  switch (action.kind) {
    case 'repair':
      return injectionsOf(action.of).flatMap(inverseOf);
    case 'reset':
    case 'reboot':
      return [{ kind: 'power', machine: action.machine, action: action.kind }];
    case 'corosync':
      return [{ kind: 'process', machine: action.machine, name: 'corosync', action: 'kill' }];
    case 'fence-outage':
      return [{ kind: 'fence', machine: action.machine, state: 'fails' }];
    case 'quorum-device':
      return [{ kind: 'power', machine: action.machine, action: 'off' }];
    case 'quorum-device-reset':
      return [{ kind: 'power', machine: action.machine, action: 'reset' }];
    case 'network-outage':
      return [{ kind: 'link', network: action.network, from: action.machine, cut: true }];
    case 'link': {
      const { machine: from, peers, network } = action;
      return peers.map((to) => ({ kind: 'link', ...(network && { network }), from, to, cut: true }));
    }
    default:
      return breakdownOf(action);
  }
}

function inverseOf(fault: Fault): Fault[] {
  if (fault.kind === 'link') return [{ ...fault, cut: false }];
  if (fault.kind === 'fence') return [{ ...fault, state: 'works' }];
  if (fault.kind === 'power' && fault.action === 'off') return [{ ...fault, action: 'on' }];
  return fault.kind === 'power' && fault.action === 'freeze' ? [{ ...fault, action: 'thaw' }] : [];
}

/** False if it would change nothing, as when a machine that is off is to be reset. */
export function isPossible(world: World, fault: Fault): boolean {
  if (fault.kind !== 'power' && fault.kind !== 'process') return true;
  const power = entryOf(world.machines, fault.machine)?.power;
  if (fault.action === 'on') return power === 'off';
  if (fault.action === 'thaw') return power === 'paused';
  return ['off', 'reset', 'pause'].includes(fault.action) ? power !== 'off' : power === 'running';
}
