/** Who gets an instance's advertisements, and who discards them. */
import { isDropped, weaknessOf } from '../../network/faults';
import { firewallVerdict, outgoingVerdict } from '../../network/firewall';
import { hasCarrier } from '../../network/interfaces';
import { type TrackedPacket, tablesVerdict } from '../../network/packet-filter';
import type { VrrpConfig, VrrpInstance } from '../../world/keepalived';
import { nicOf } from './addresses';
import { type Router, routersIn } from './router';

export function isLinkUp(router: Router, device: string): boolean {
  const nic = nicOf(router, device);
  return device === 'lo' || (nic?.up === true && hasCarrier(router.world, nic));
}

/** The address that an instance advertises from; empty if the machine lacks it. */
export function sourceOf(router: Router, { source, device, addresses }: VrrpConfig): string {
  if (source !== null)
    return router.machine.network.nics.some((nic) => nic.addresses.some(({ address }) => address === source))
      ? source
      : '';
  const isOwn = (address: string) =>
    !address.includes(':') && !addresses.some((virtual) => virtual.address === address);
  return nicOf(router, device)?.addresses.find(({ address }) => isOwn(address))?.address ?? '';
}

const packetsOf = (router: Router, config: VrrpConfig): TrackedPacket[] =>
  (config.peers.length > 0 ? config.peers : [config.multicastGroup]).map((destination) => ({
    interface: config.device,
    source: sourceOf(router, config),
    destination,
    protocol: 'vrrp',
    port: 0,
    sourcePort: 0,
    state: 'new',
    isReply: false,
  }));

const mayLeave = ({ machine }: Router, packet: TrackedPacket) =>
  tablesVerdict(machine, 'out', packet) === 'accept' && outgoingVerdict(machine, packet) === 'accept';

export const isSendingBlocked = (router: Router, config: VrrpConfig): boolean =>
  packetsOf(router, config).some((packet) => !mayLeave(router, packet));

function mayEnter(router: Router, { config, hasAdvertised }: VrrpInstance, sent: TrackedPacket): boolean {
  const { machine } = router;
  if (sent.destination !== (config.peers.length > 0 ? sourceOf(router, config) : config.multicastGroup)) return false;
  // Connection tracking takes a unicast peer's advertisements for replies to our own.
  const isReply = hasAdvertised === true && config.peers.includes(sent.source);
  const packet: TrackedPacket = { ...sent, interface: config.device, state: isReply ? 'established' : 'new' };
  if (tablesVerdict(machine, 'in', packet) !== 'accept') return false;
  return (isReply && !machine.network.firewall?.panic) || firewallVerdict(machine, packet) === 'accept';
}

/** The instances of the same virtual router that an advertisement would reach now. */
export function receiversOf(sender: Router, config: VrrpConfig): [Router, VrrpInstance][] {
  const { world, machine } = sender;
  const network = nicOf(sender, config.device)?.network;
  if (!network || !isLinkUp(sender, config.device)) return [];
  const packets = packetsOf(sender, config).filter((packet) => mayLeave(sender, packet));
  return routersIn(world).flatMap((router): [Router, VrrpInstance][] => {
    if (router.machine.name === machine.name || isDropped(world, network, machine.name, router.machine.name)) return [];
    const instance = router.daemon.instances.find(
      ({ config: { routerId, device } }) =>
        routerId === config.routerId && nicOf(router, device)?.network === network && isLinkUp(router, device),
    );
    if (instance?.state !== 'MASTER' && instance?.state !== 'BACKUP') return [];
    return packets.some((packet) => mayEnter(router, instance, packet)) ? [[router, instance]] : [];
  });
}

/** The share of a master's advertisements that a lossy link keeps from one of its receivers. */
export function lossBetween(sender: Router, config: VrrpConfig, receiver: Router): number {
  const network = nicOf(sender, config.device)?.network ?? '';
  return weaknessOf(sender.world, network, sender.machine.name, receiver.machine.name)?.lossThere ?? 0;
}

const advertised = ({ addresses }: VrrpConfig) =>
  addresses.flatMap(({ address, isAdvertised }) => (isAdvertised ? address : []));
const authType = ({ password }: VrrpConfig) => Number(password !== null);

/** Why an instance discards another's advertisements, as it logs it, or null. */
export function mismatchOf(ours: VrrpConfig, theirs: VrrpConfig): string | null {
  if (ours.version !== theirs.version) return `wrong version. Received ${theirs.version} and expect ${ours.version}`;
  if (authType(ours) !== authType(theirs)) return `received a ${authType(theirs)} auth, expecting ${authType(ours)}!`;
  if (ours.password !== theirs.password) return 'received an invalid passwd!';
  if (ours.version === 2 && ours.intervalMs !== theirs.intervalMs)
    return `advertisement interval mismatch mine=${ours.intervalMs / 1000} sec rcv'd=${theirs.intervalMs / 1000} sec`;
  const [expected, received] = [advertised(ours), advertised(theirs)];
  if (expected.length !== received.length)
    return `received an unexpected ip number count ${received.length}, expected ${expected.length}!`;
  const missing = expected.find((address) => !received.includes(address));
  return missing ? `ip address associated with VRID ${ours.routerId} not present in MASTER advert: ${missing}` : null;
}
