/** How the guests of a node are connected to its interfaces. */
import { plain } from '../../../../kernel/plain';
import { entryOf } from '../../../../kernel/records';
import { addSoftwareDevice, removeSoftwareDevice } from '../../../../machine/masters';
import { guestAt } from '../../../../network/guests';
import { bridgeInterface } from '../../../../network/interfaces';
import { announceAddress } from '../../../../network/links';
import type { Machine } from '../../../../world/machine';
import type { GuestPort, ListeningSocket, Network, Nic } from '../../../../world/network';
import type { Qemu } from '../../../../world/qemu';
import type { World } from '../../../../world/world';
import { devicesOf, macOf, sourceOf } from '../libvirt/devices';
import { definitionOf } from '../libvirt/domain-xml';

export const QEMU = 'qemu-kvm';
export const HTTP_PORT = 80;

export interface Attachment {
  readonly mac: string;
  readonly isDirect: boolean;
  /** The node's interface; undefined while the guest's cable is pulled. */
  readonly nic: Nic | undefined;
}

export const nicNamed = (node: Machine, name: string | undefined): Nic | undefined =>
  node.network.nics.find((nic) => nic.name === name);

export function attachmentsOf(node: Machine, name: string): Attachment[] {
  const domain = entryOf(node.libvirt?.domains, name);
  if (!domain) return [];
  return devicesOf(definitionOf(node, domain), 'interface').map((device) => {
    const { type } = device.attributes;
    const mac = macOf(device);
    const source = sourceOf(device) ?? '';
    const nic = nicNamed(node, type === 'network' ? entryOf(node.libvirt?.networks, source)?.bridge : source);
    const isPlugged = domain.network.nics.some((own) => own.mac === mac && own.plugged);
    return { mac, isDirect: type === 'direct', nic: isPlugged ? nic : undefined };
  });
}

/** The active networks whose bridges libvirt makes itself. */
export const virtualNetworks = (node: Machine): Network[] =>
  Object.values(node.libvirt?.networks ?? {}).filter(({ active, isHostBridge }) => active && !isHostBridge);

/** Gives the node a bridge for each active virtual network. `before` names those that it had. */
export function updateBridges(world: World, node: Machine, before: readonly string[]): void {
  const active = virtualNetworks(node);
  for (const name of before) if (!active.some(({ bridge }) => bridge === name)) removeSoftwareDevice(node, name);

  for (const network of active.filter(({ bridge }) => !nicNamed(node, bridge))) {
    const { mac, addresses } = bridgeInterface(network);
    Object.assign(addSoftwareDevice(world, node, network.bridge, 'bridge'), { mac, addresses, up: true });
  }
}

function portsOf(node: Machine, { name, pid, isPaused, os }: Qemu): GuestPort[] {
  if (isPaused || node.processes[pid]?.state === 'T') return [];
  return attachmentsOf(node, name).flatMap(({ mac, isDirect, nic }) => {
    const address = entryOf(os.addresses, mac);
    if (!nic || !address) return [];
    const http: ListeningSocket = { protocol: 'tcp', address, port: HTTP_PORT, process: QEMU, pid, fd: 3, unit: null };
    const sockets = os.servesHttp ? [http] : [];
    return {
      domain: name,
      address,
      device: nic.name,
      isDirect,
      sockets,
      ...(os.openPorts && { openPorts: [...os.openPorts] }),
    };
  });
}

/** Publishes the addresses that answer. A new one is announced, so that the switch sends its packets to this node. */
export function updatePorts(world: World, node: Machine): void {
  const ports = Object.values(node.qemu ?? {}).flatMap((qemu) => portsOf(node, qemu));
  if (JSON.stringify(ports) === JSON.stringify(plain(node.network.guests) ?? [])) return;

  for (const { address, device } of ports)
    if (!guestAt(node, address)) announceAddress(world, nicNamed(node, device) as Nic, address);
  node.network.guests = ports;
}
