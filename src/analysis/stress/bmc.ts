import type { Translated } from '../../text/translated';
import { findResources } from '../facts/primitives';
import { mayCover } from '../review/cib/fence-coverage';
import { fencedMachines } from './fencing';
import type { Run } from './symptoms';

const BMC_AGENT = /(^|[_/])(ipmi|r?ilo|i?drac|redfish|imm|irmc|rsa|rsb|alom|amt|ibmrsa)/;

const POWERED_BMC: Translated = {
  en: 'assumes a BMC with power of its own',
  ko: 'BMC에 별도 전원이 있다고 가정',
};

/** Set in a rehearsal if a node that lost its power was fenced, and a BMC is among its fence devices. */
export function bmcAssumption({ observer, faults }: Run): Translated | undefined {
  const { world, topology } = observer.baseline;
  if (!world.rehearsal) return undefined;
  const off = faults.flatMap((fault) => (fault.kind === 'power-off' ? fault.machine : []));
  const fenced = fencedMachines(observer);
  const unplugged = topology.nodes.filter(({ machine }) => off.includes(machine) && fenced.includes(machine));
  const bmcs = findResources(world, 'stonith')?.primitives.filter(({ type }) => BMC_AGENT.test(type)) ?? [];
  return bmcs.some(({ parameters }) => unplugged.some((node) => mayCover(parameters, node))) ? POWERED_BMC : undefined;
}
