/** A BMC's stand-in fences a node whose plug is pulled, but a real BMC usually loses its power with the server. */

import { hostMapIn } from '../../pacemaker/fencer/hosts';
import { releaseOf } from '../../pacemaker/release/profile';
import { readCluster } from '../../pacemaker/scheduler/state';
import type { Translated } from '../../text/translated';
import { clustersOf } from '../facts/clusters';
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
  const cluster = readCluster(running.cib, world.epoch + world.now, { release: releaseOf(world) });
  const hasBmc = cluster.all.some((device) => {
    if (device.kind !== 'primitive' || !device.isFenceDevice || !BMC_AGENT.test(device.agent.type)) return false;
    const parameters = cluster.parameters(device, null);
    const hosts = [
      ...(parameters.get('pcmk_host_list')?.match(/[^\s,;]+/g) ?? []),
      ...hostMapIn(parameters.get('pcmk_host_map')).keys(),
    ].map((host) => host.toLowerCase());
    return hosts.length === 0 || unplugged.some(({ name }) => hosts.includes(name.toLowerCase()));
  });
  return hasBmc ? POWERED_BMC : undefined;
}
