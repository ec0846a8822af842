import type { ManagementPort, Pdu } from '../world/rack';
import type { World } from '../world/world';

/** Determines which of a rack's BMCs and PDUs are reachable on the network. */

export const IPMI_PORT = 623;
const TELNET_PORT = 23;
const SNMP_PORT = 161;
const HTTP_PORT = 80;
export const HTTPS_PORT = 443;

/** The SNMP community that may switch a PDU's outlets. */
export const writeCommunity = ({ community = 'private' }: Pdu): string => community;

/** A server's power cords, each with the address and the network of its PDU. */
export function powerCordsOf({ rack }: World, machine: string) {
  const { pdus = [], unpowered = [], pulledCords = [] } = rack ?? {};
  return pdus.flatMap(({ address: pdu, network, outlets }) => {
    const isPulled =
      unpowered.includes(machine) || pulledCords.some((cord) => cord.machine === machine && cord.pdu === pdu);
    return outlets.flatMap((outlet) =>
      outlet.machine === machine ? { pdu, network, isOutletOn: outlet.on, isPulled } : [],
    );
  });
}

/** Whether a machine has mains power. Always true for machines that are not in a rack. */
export function hasMains(world: World, machine: string): boolean {
  if (!world.rack) return true;
  if (world.rack.unpowered.includes(machine)) return false;

  const cords = powerCordsOf(world, machine);
  return cords.length === 0 || cords.some(({ isOutletOn, isPulled }) => isOutletOn && !isPulled);
}

/** The BMC, PDU or vCenter that has an address, if it has power. */
export function managementPortAt(world: World, address: string): ManagementPort | undefined {
  if (world.vcenter?.address === address) return world.vcenter;

  const { bmcs = [], pdus = [] } = world.rack ?? {};
  return (
    bmcs.find((bmc) => bmc.address === address && hasMains(world, bmc.machine)) ??
    pdus.find((pdu) => pdu.address === address && !pdu.isDead)
  );
}

/** The address that DNS has for the name of a PDU or vCenter. */
export const managementAddressOf = ({ rack, vcenter }: World, name: string): string | undefined =>
  [...(rack?.pdus ?? []), vcenter].find((device) => device?.hostname?.toLowerCase() === name.toLowerCase())?.address;

/** A BMC speaks IPMI, a PDU has SNMP and a telnet console, and a vCenter is a web server. */
export function listensAt(device: ManagementPort, port: number, protocol: 'tcp' | 'udp'): boolean {
  if ('machine' in device) return protocol === 'udp' && port === IPMI_PORT;
  if ('outlets' in device) return port === (protocol === 'udp' ? SNMP_PORT : TELNET_PORT);
  return protocol === 'tcp' && (port === HTTP_PORT || port === HTTPS_PORT);
}
