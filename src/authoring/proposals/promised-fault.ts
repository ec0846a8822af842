import type { Fault, FaultOf, PowerAction } from '../../faults/fault';
import { expandPreset } from '../../faults/presets';
import { clusterNetworks, nodesOf } from '../../faults/scene';
import type { PromisedFault } from '../../lab/format/promise-schema';
import type { World } from '../../world/world';

const OF_POWER: Partial<Record<PowerAction, PromisedFault>> = {
  off: 'power-off',
  crash: 'panic',
  freeze: 'freeze',
  pause: 'freeze',
  reboot: 'reboot',
};

/** The kind of fault that stands for `fault` in a promise, if there is one. */
export function promisedFault(fault: Fault, world: World): PromisedFault | undefined {
  switch (fault.kind) {
    case 'power':
      return OF_POWER[fault.action];
    case 'cable':
      return 'uplink';
    case 'link':
      return fault.cut && !fault.oneWay ? ofCut(fault, world) : undefined;
    case 'split':
      return ofCut(fault, world);
    case 'process':
      if (fault.action !== 'kill') return undefined;
      if (fault.resource) return 'kill';
      return fault.name === 'corosync' ? 'corosync' : undefined;
    case 'preset':
      return ofPreset(fault, world);
    default:
      return undefined;
  }
}

function ofCut(cut: FaultOf<'link' | 'split'>, world: World): PromisedFault | undefined {
  const networks = clusterNetworks(world);
  const nodes = nodesOf(world);
  const ends = cut.kind === 'split' ? cut.island : [cut.from, cut.to ?? cut.from];
  if (!ends.every((name) => nodes.includes(name))) return undefined;

  // No promise cuts a pair apart while a third node reaches both.
  if (cut.kind === 'link' && cut.to !== undefined && nodes.length > 2) return undefined;

  if (cut.network !== undefined && !networks.includes(cut.network)) return undefined;
  if (cut.network !== undefined && networks.length > 1) return 'link';

  const isOneNode = cut.kind === 'link' || cut.island.length === 1;
  return isOneNode && nodes.length > 2 ? 'isolate' : 'split';
}

/** A preset repeats its cut on each of the cluster's networks. */
function ofPreset(preset: FaultOf<'preset'>, world: World): PromisedFault | undefined {
  const [first] = expandPreset(world, preset);
  if (!first) return undefined;

  const isCut = first.kind === 'link' || first.kind === 'split';
  return promisedFault(isCut ? { ...first, network: undefined } : first, world);
}
