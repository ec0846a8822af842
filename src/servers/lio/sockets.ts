import { kernelLog } from '../../machine/log';
import { isAddress } from '../../network/addresses';
import { listen } from '../../network/sockets';
import type { Portal, PortalGroup, TargetSession } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { allGroups, discard, lioOf } from './state';

export const ISCSI_PORT = 3260;
export const EVERYWHERE = '0.0.0.0';

/** The kernel's sockets show no process, and last as long as the first one. */
const KERNEL = { process: '', pid: 1, fd: 0 };

export const samePortal = (one: Portal, other: Portal): boolean =>
  one.address === other.address && one.port === other.port;
export const portalText = ({ address, port }: Portal): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`;
export const isWildcard = ({ address }: Portal): boolean => /^[0.:]+$/.test(address);

const isBound = (machine: Machine, portal: Portal) =>
  allGroups(lioOf(machine)).some(({ portals }) => portals.some((each) => samePortal(each, portal)));

const socketAt = (portal: Portal): Portal =>
  isWildcard(portal) && portal.address !== EVERYWHERE ? { ...portal, address: '*' } : portal;

/** Listens for a new portal; targets share a socket. The address need not be the machine's yet: it may float. */
export function bind(world: World, machine: Machine, portal: Portal): boolean {
  if (!isAddress(portal.address) || !(portal.port > 0 && portal.port < 65536)) return false;
  if (isBound(machine, portal) || listen(machine, { protocol: 'tcp', ...socketAt(portal), ...KERNEL, unit: null }))
    return true;
  kernelLog(world, machine.name, 'kernel_bind() failed: -98', 3);
  return false;
}

/** Closes the socket of a portal that is gone, unless another target has it too. */
export function unbind(machine: Machine, portal: Portal): void {
  if (!isBound(machine, portal))
    discard(machine.network.sockets, (socket) => socket.process === '' && samePortal(socket, socketAt(portal)));
}

/** Shows one end of a connection to ss. */
export function establish(machine: Machine, local: Portal, peer: Portal, holder = KERNEL): void {
  machine.network.connections ??= [];
  machine.network.connections.push({
    localAddress: local.address,
    localPort: local.port,
    peerAddress: peer.address,
    peerPort: peer.port,
    ...holder,
  });
}

export function hangUp(machine: Machine, local: Portal, peer: Portal): void {
  discard(
    machine.network.connections ?? [],
    (open) => open.localPort === local.port && open.peerPort === peer.port && open.peerAddress === peer.address,
  );
}

/** Ends sessions from the target's side. */
export function closeSessions(
  machine: Machine,
  group: PortalGroup,
  fits: (session: TargetSession) => boolean = () => true,
): void {
  for (const { wire } of group.sessions.filter(fits)) hangUp(machine, wire.to, wire.from);
  discard(group.sessions, fits);
}
