import type { Translated } from '../../text/translated';
import { findResources } from '../facts/primitives';
import { mayCover } from '../review/cib/fence-coverage';
import type { Baseline } from './baseline';
import type { StressFault } from './scenarios';

const BMC_AGENT = /(^|[_/])(ipmi|r?ilo|i?drac|redfish|imm|irmc|rsa|rsb|alom|amt|ibmrsa)/;

const POWERED_BMC: Translated = {
  en: 'assumes a BMC with power of its own',
  ko: 'BMC에 별도 전원이 있다고 가정',
};

/** Set in a rehearsal if a node that lost its power was fenced, and a BMC is among its fence devices. */
export function bmcAssumption(
  { world, topology }: Baseline,
  faults: readonly StressFault[],
  fenced: readonly string[],
): Translated | undefined {
  const unplugged = topology.nodes.filter(
    ({ machine }) =>
      fenced.includes(machine) && faults.some((each) => each.kind === 'power-off' && each.machine === machine),
  );
  if (!world.rehearsal) return undefined;
  const bmcs = findResources(world, 'stonith')?.primitives.filter(({ type }) => BMC_AGENT.test(type)) ?? [];
  return bmcs.some(({ parameters }) => unplugged.some((node) => mayCover(parameters, node))) ? POWERED_BMC : undefined;
}
