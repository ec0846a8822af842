/** What a guest's network configuration comes to when it boots. */
import { enablementOf } from '../../../../machine/enablement';
import { requestLease } from '../../../../network/dhcp';
import { firewallVerdict } from '../../../../network/firewall';
import type { Machine } from '../../../../world/machine';
import type { Nic } from '../../../../world/network';
import type { World } from '../../../../world/world';
import { loadState } from '../../../network/firewall/permanent';
import { addressesOf, isTrue, readProfile, settingOf } from '../../../network/netutils/manager/profile';
import { profileFiles } from '../../../network/netutils/manager/profile-file';
import type { Guest } from './guest-writes';
import { attachmentsOf, HTTP_PORT, virtualNetworks } from './ports';

const SSH_PORT = 22;

function lease({ world, node }: Guest, nic: Nic, mac: string, hostname: string): string | undefined {
  const networks = node.libvirt?.networks ?? {};
  const own = virtualNetworks(node).find(({ bridge }) => bridge === nic.name);
  const site: World = own ? { ...world, machines: {}, networks } : world;
  const network = own?.name ?? nic.network;
  return network === null ? undefined : requestLease(site, network, mac, hostname)?.address;
}

/** The guest's addresses by MAC address. An interface without a profile asks DHCP. */
export function acquireAddresses(guest: Guest, system: Machine, hostname: string): Record<string, string> {
  const profiles = profileFiles(system)
    .flatMap((file, number) => (file.problem ? [] : (readProfile({ ...file, number }) ?? [])))
    .filter((profile) => isTrue(settingOf(profile, 'connection', 'autoconnect'), true));

  const entries = attachmentsOf(guest.node, guest.qemu.name).flatMap(({ mac, nic }, at) => {
    const name = `eth${at}`;
    const profile = profiles.find((each) => (settingOf(each, 'connection', 'interface-name') ?? 'eth0') === name);
    const fixed = profile && addressesOf(profile, 'ipv4').addresses[0]?.address;
    const address = fixed ?? (nic && lease(guest, nic, mac, hostname));
    return address ? [[mac, address]] : [];
  });
  return Object.fromEntries(entries);
}

/** Undefined without a firewall. */
export function openPortsOf(system: Machine): number[] | undefined {
  if (enablementOf(system, 'firewalld.service') !== 'enabled') return undefined;
  const running = { ...system, network: { ...system.network, firewall: loadState(system) } };
  const packet = { interface: 'eth0', source: '0.0.0.0', destination: '0.0.0.0', protocol: 'tcp' } as const;
  return [SSH_PORT, HTTP_PORT].filter((port) => firewallVerdict(running, { ...packet, port }) === 'accept');
}
