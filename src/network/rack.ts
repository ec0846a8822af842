import type { ManagementPort } from '../world/rack';
import type { World } from '../world/world';

/** Determines which of a rack's BMCs and PDUs are reachable on the network. */

export const IPMI_PORT = 623;
const TELNET_PORT = 23;

/** Whether a machine has mains power. Always true for machines that are not in a rack. */
export function hasMains({ rack }: World, machine: string): boolean {
  if (!rack) return true;
  const outlets = rack.pdus.flatMap((pdu) => pdu.outlets).filter((outlet) => outlet.machine === machine);
  return !rack.unpowered.includes(machine) && (outlets.length === 0 || outlets.some(({ on }) => on));
}

/** The BMC or PDU that has an address, if it has power. */
export function managementPortAt(world: World, address: string): ManagementPort | undefined {
  const { bmcs = [], pdus = [] } = world.rack ?? {};
  return [...bmcs.filter(({ machine }) => hasMains(world, machine)), ...pdus].find((each) => each.address === address);
}

/** A BMC speaks IPMI, and a PDU has a telnet console. */
export const listensAt = (device: ManagementPort, port: number, protocol: 'tcp' | 'udp'): boolean =>
  'machine' in device ? protocol === 'udp' && port === IPMI_PORT : protocol === 'tcp' && port === TELNET_PORT;
