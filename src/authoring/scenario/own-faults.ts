/** The faults that the author has tried or added, as trials. */
import type { Baseline } from '../../analysis/stress/baseline';
import { votersOf } from '../../analysis/stress/faults';
import type { Fault } from '../../faults/fault';
import { expandPreset } from '../../faults/presets';
import { clusterNetworks, nodesOf } from '../../faults/scene';
import { actionText } from '../../lab/grading/action-text';
import { machinesOf } from '../../lab/grading/actions';
import { inBoth } from '../../text/translated';
import type { World } from '../../world/world';
import { uniqueId } from '../lab-yaml';
import { freeze, type PlannedFault, powerCut, split } from './common-faults';
import { FAULTS } from './messages';
import type { RowPicture } from './model';
import { selectorOf } from './services';

function pictureOf(fault: Fault): RowPicture {
  switch (fault.kind) {
    case 'power':
      if (fault.action === 'crash') return 'panic';
      if (fault.action === 'freeze' || fault.action === 'pause') return 'freeze';
      return fault.action === 'reboot' || fault.action === 'reset' ? 'reboot' : 'power';
    case 'link':
      return fault.cut && !fault.oneWay ? 'link' : 'bad-link';
    case 'process':
      if (fault.action !== 'kill') return 'hang';
      return fault.name === 'corosync' ? 'corosync' : 'kill';
    case 'cable':
    case 'split':
    case 'disk':
      return fault.kind;
    case 'fence':
      return 'bmc';
    default:
      return 'command';
  }
}

/** Whether it parts the nodes on all of the cluster's networks. A preset repeats its `first` cut on each. */
function splitsCluster(fault: Fault, first: Fault, world: World): boolean {
  if (first.kind !== 'split' && !(first.kind === 'link' && first.cut && !first.oneWay)) return false;

  const nodes = nodesOf(world);
  const ends = first.kind === 'split' ? first.island : [first.from, first.to ?? first.from];
  const isBridged = first.kind === 'link' && first.to !== undefined && nodes.length > 2;
  const isOnAll = fault.kind === 'preset' || !first.network || clusterNetworks(world).join() === first.network;

  return isOnAll && !isBridged && ends.every((name) => nodes.includes(name));
}

/** The common fault that is the same as the author's. A cut is left as it is, since it may spare other networks. */
function asCommon(fault: Fault, first: Fault, baseline: Baseline): PlannedFault | undefined {
  const voters = votersOf(baseline);
  const [machine = ''] = machinesOf({ fault: first });
  if (!voters.includes(machine)) return undefined;

  if (first.kind === 'power' && first.action === 'off') return powerCut(machine);
  if (pictureOf(first) === 'freeze') return freeze(machine);
  if (!splitsCluster(fault, first, baseline.world)) return undefined;

  const island = voters.length === 2 ? voters.slice(0, 1) : first.kind === 'split' ? first.island : [machine];
  const cut = { ...split([island, voters.filter((name) => !island.includes(name))]), actions: [{ fault }] };
  const isAmongNodes = first.kind === 'link' ? first.to !== undefined : baseline.topology.quorumDevices.length === 0;
  if (isAmongNodes) return cut;

  // This one also parts the node from its clients or its quorum device, so it may well end otherwise.
  const lost = first.kind === 'split' ? first.island : [machine];
  return { ...cut, id: `isolate-${lost.join('-')}`, picture: 'isolate', name: FAULTS.isolated(lost) };
}

export function ownFault(fault: Fault, baseline: Baseline): PlannedFault {
  const [first = fault] = fault.kind === 'preset' ? expandPreset(baseline.world, fault) : [];
  const common = asCommon(fault, first, baseline);
  if (common) return { ...common, fault };

  const id = uniqueId(
    Object.entries(fault)
      .flatMap(([key, value]) => (value === true ? key : JSON.stringify(value)))
      .join(' '),
    [],
  );
  const picture = pictureOf(first);
  const hit = machinesOf({ fault: first });

  // A fence device's fault shows only when the device is needed.
  if (fault.kind === 'fence') {
    const actions = [{ fault }, ...freeze(fault.machine).actions];
    return { id, picture, name: FAULTS.fencingFails(fault.machine), actions, victims: hit, fault };
  }

  // A student may have left the resource on another node.
  const target = fault.kind === 'process' && baseline.topology.primitives.find((each) => each.id === fault.resource);
  if (target && picture === 'kill') {
    const actions = [{ fault: { ...fault, machine: `runs(${selectorOf(target, baseline.world)})` } }];
    return { id, picture, name: FAULTS.dies(target.id), actions, victims: [], fault };
  }

  const text = actionText({ fault: first });
  const name = inBoth((language) => text[language].replace(/\.$/, ''));
  const isFatal = first.kind === 'power' || picture === 'corosync';
  return { id, picture, name, actions: [{ fault }], victims: isFatal ? hit : [], fault };
}
