import type { Translated } from '../../text/translated';
import { clustersOf } from '../facts/clusters';
import { select } from '../facts/primitives';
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
  const [running] = world.rehearsal && unplugged.length > 0 ? clustersOf(world) : [];
  if (!running) return undefined;
  const bmcs = select(running.cib, 'stonith').filter(({ type }) => BMC_AGENT.test(type));
  return bmcs.some(({ parameters }) => unplugged.some((node) => mayCover(parameters, node))) ? POWERED_BMC : undefined;
}
