/** The particulars of a packet's failure, which only a trace has a use for. */
import { entryOf } from '../kernel/records';
import { isTracing, traceMisdirected, tracePassed, traceRefused } from '../kernel/trace';
import type { Machine } from '../world/machine';
import type { Network, Nic } from '../world/network';
import type { World } from '../world/world';
import { inPrefix, parseCidr } from './addresses';
import type { Packet } from './firewall';
import { hasCarrier } from './interfaces';

export const portName = ({ port, protocol }: Pick<Packet, 'port' | 'protocol'>): string =>
  protocol === 'icmp' ? 'ICMP' : `${port}/${protocol}`;

/** A name has an address. That is a mistake if the name is one machine's, and the address only another's. */
export function traceResolved(world: World, from: string, host: string, address: string): void {
  if (!isTracing()) return;
  tracePassed('name', from);

  const machines = Object.values(world.machines);
  const isNamed = ({ name, hostname }: Machine) => [name, hostname, hostname.split('.')[0]].includes(host);
  const holders = machines.filter(({ network }) =>
    network.nics.some((nic) => nic.addresses.some((own) => own.address === address)),
  );
  if (holders[0] && machines.some(isNamed) && !holders.some(isNamed))
    traceMisdirected('name.other', from, host, `${holders[0].name} (${address})`);
}

/** An interface carries no packets. */
export function traceDeadLink(world: World, { name }: Machine, nic: Nic): void {
  if (!isTracing()) return;
  if (nic.network !== null && !entryOf(world.networks, nic.network)?.active) traceDeadNetwork(world, nic.network);
  else if (!nic.plugged) traceRefused('link.unplugged', name, nic.name);
  else if (nic.port) traceRefused('link.enslaved', name, nic.name, nic.port.master);
  else traceRefused('link.down', name, nic.name);
}

export function traceDeadNetwork(world: World, name: string): void {
  if (!isTracing()) return;
  const host = Object.values(world.machines).find(({ kind }) => kind === 'hypervisor');
  traceRefused(entryOf(world.networks, name) ? 'network.inactive' : 'network.missing', host?.name ?? '', name);
}

function isInSubnet(address: string, network: Network | undefined): boolean {
  const range = parseCidr(network?.address ?? '');
  return range !== null && inPrefix(address, range.address, range.prefix);
}

/** A client looks for a BMC or a PDU at a guest's address. The guest's firewall would only hide that mistake. */
export function traceNotManagementPort(world: World, address: string, reason: 'address.not-bmc' | 'address.not-pdu') {
  if (!isTracing()) return;

  const holder = Object.values(world.machines).find(({ network }) =>
    network.nics.some((nic) => nic.addresses.some((own) => own.address === address)),
  );
  // VirtualBMC makes a hypervisor the BMC of its guests.
  const hasVirtualBmc = holder?.network.sockets.some(({ process }) => process === 'vbmcd');
  const mayBeBmc = holder?.kind === 'hypervisor' && (hasVirtualBmc || !world.rack);
  if (holder && !(reason === 'address.not-bmc' && mayBeBmc)) traceMisdirected(reason, holder.name, address, '');
}

/** No route leads to the address, or only one to a gateway that goes no further. A dead link takes its routes with it. */
export function traceNoRoute(world: World, from: string, address: string, gateway?: string): void {
  const machine = isTracing() && entryOf(world.machines, from);
  if (!machine) return;

  const network = Object.values(world.networks).find((each) => isInSubnet(address, each));
  const nic = machine.network.nics.find((each) => each.network === network?.name && !each.port);
  if (nic && !(nic.up && hasCarrier(world, nic))) traceDeadLink(world, machine, nic);
  else if (machine.kind === 'hypervisor' && network?.active === false) traceDeadNetwork(world, network.name);
  else traceRefused(gateway === undefined ? 'route.none' : 'route.gateway', from, address, gateway);
}

/** Nobody on a network answers ARP for an address. If its owner is on the network of its subnet, the sender is at fault. */
export function traceNoHolder(world: World, from: string, network: string, address: string): void {
  if (!isTracing()) return;

  const holds = (nic: Nic) => nic.addresses.some((own) => own.address === address);
  const owner = Object.values(world.machines).find((machine) => machine.network.nics.some(holds));
  const nic = owner?.network.nics.find(holds);
  const bmc = world.rack?.bmcs.find((each) => each.address === address && each.network === network);
  if (bmc) traceRefused('address.unpowered', bmc.machine, address);
  else if (!owner || !nic) traceRefused('address.unused', '', address, network);
  else if (['off', 'paused', 'crashed'].includes(owner.power)) traceRefused('address.halted', owner.name, address);
  else if (nic.network === network) traceDeadLink(world, owner, nic);
  else if (nic.network !== null && isInSubnet(address, entryOf(world.networks, nic.network)))
    traceRefused('route.other-network', from, address, network);
  else traceRefused('link.other-network', owner.name, nic.name, network);
}

export function traceNoListener({ name, network }: Machine, packet: Pick<Packet, 'port' | 'protocol'>): void {
  if (!isTracing()) return;
  const other = network.sockets.find(({ port, protocol }) => port === packet.port && protocol === packet.protocol);
  traceRefused(other ? 'listener.elsewhere' : 'listener.none', name, portName(packet), other?.address);
}
