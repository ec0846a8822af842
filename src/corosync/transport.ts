/** Setting the transport up. Unlike knet, udp and udpu need an interface on their address's network. */
import { inPrefix } from '../network/addresses';
import { holdsAddress, interfacesOf } from '../network/interfaces';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { corosyncLog } from './journal';
import type { CorosyncMachine } from './nodes';
import { configWarnings } from './problems';
import { addressOf, isLoopback } from './ring-addresses';
import { logLinks, logServices, logStarting } from './startup';

const NAMES = { knet: 'Kronosnet', udpu: 'UDP/IP Unicast', udp: 'UDP/IP Multicast' } as const;

const listedAddress = ({ corosync }: CorosyncMachine): string => Object.values(corosync.localAddresses)[0] ?? '';

/** The address that udp and udpu bind to, which need not be the one in the nodelist. */
export function interfaceAddress(world: World, machine: CorosyncMachine): string | null {
  const listed = listedAddress(machine);
  if (listed.startsWith('127.')) return '127.0.0.1';
  if (holdsAddress(world, machine, listed)) return listed;

  const own = interfacesOf(world, machine).flatMap(({ addresses }) => addresses);
  return own.find(({ address, prefix }) => inPrefix(listed, address, prefix))?.address ?? null;
}

/**
 * udpu sends even its own copy of a message to the address in the nodelist. A peer that knows this address under another
 * id draws the daemon into a ring whose token never reaches it.
 */
export function canFormRing(world: World, machine: CorosyncMachine): boolean {
  if (machine.corosync.settings.transport !== 'udpu') return true;

  const listed = listedAddress(machine);
  const mistakesIt = ({ name, corosync }: Machine) =>
    name !== machine.name &&
    !isLoopback(listed) &&
    corosync?.settings.transport === 'udpu' &&
    corosync.settings.nodes.some(
      ({ nodeId, addresses }) => nodeId !== machine.corosync.nodeId && addressOf(world, name, addresses[0]) === listed,
    );
  return interfaceAddress(world, machine) === listed && !Object.values(world.machines).some(mistakesIt);
}

/** Logs the first lines of a start. */
export function logTransport(world: World, machine: CorosyncMachine): void {
  const { settings } = machine.corosync;
  logStarting(world, machine, machine.corosync);
  for (const warning of configWarnings(settings)) corosyncLog(world, machine, 'MAIN', warning, 'warning');
  corosyncLog(world, machine, 'TOTEM', `Initializing transport (${NAMES[settings.transport]}).`);
  if (settings.transport === 'knet') return;

  const address = interfaceAddress(world, machine);
  const unbound = 'One of your ip addresses are now bound to localhost. Corosync would not work correctly.';
  if (address === null) corosyncLog(world, machine, 'TOTEM', unbound, 'error');
  else corosyncLog(world, machine, 'TOTEM', `The network interface [${address}] is now up.`);

  if (address === null || canFormRing(world, machine)) return;
  logServices(world, machine);
  logLinks(world, machine);
}

export function logStall(world: World, machine: CorosyncMachine): void {
  const text =
    'Totem is unable to form a cluster because of an operating system or network fault (reason: totem is continuously in gather state). The most common cause of this message is that the local firewall is configured improperly.';
  corosyncLog(world, machine, 'MAIN', text, 'warning');
}
