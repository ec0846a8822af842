/** The faults that the author has tried or added, as trials. */
import type { Baseline } from '../../analysis/stress/baseline';
import { votersOf } from '../../analysis/stress/faults';
import type { Fault } from '../../faults/fault';
import { expandPreset } from '../../faults/presets';
import { actionText } from '../../lab/grading/action-text';
import { machinesOf } from '../../lab/grading/actions';
import { inBoth } from '../../text/translated';
import { uniqueId } from '../lab-yaml';
import { promisedFault } from '../proposals/promised-fault';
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

/** The common fault that is the same as the author's. A cut is left as it is, since it may spare other networks. */
function asCommon(fault: Fault, first: Fault, baseline: Baseline): PlannedFault | undefined {
  const voters = votersOf(baseline);
  const kind = promisedFault(fault, baseline.world);
  const [machine = ''] = machinesOf({ fault: first });
  if (!voters.includes(machine)) return undefined;

  if (kind === 'power-off') return powerCut(machine);
  if (kind === 'freeze') return freeze(machine);
  if (kind !== 'split' && kind !== 'isolate') return undefined;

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
