import { plain } from '../../../../kernel/plain';
import { entryOf, setEntry } from '../../../../kernel/records';
import { stopNetwork } from '../../../../machine/domain';
import {
  inPrefix,
  isAddress,
  isIpv4,
  netmaskOf,
  parseCidr,
  parseIpv4,
  prefixOfNetmask,
} from '../../../../network/addresses';
import { bridgeInterface, interfacesOf } from '../../../../network/interfaces';
import type { Machine } from '../../../../world/machine';
import type { Network, NetworkSettings } from '../../../../world/network';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { element, textElement } from '../../../../xml/new';
import { childNamed, copyElement } from '../../../../xml/walk';
import { uuidFrom } from '../domains';
import { arrange, attributesOf, childrenNamed, identify, isMac, keepFile, part, randomMac, textOf } from './definition';
import { invalid, LibvirtError, notSimulated } from './errors';

/** A copy of what a network runs as, or is started from. One that came with its world is defined as what it is. */
export function networkDefinition(network: Network, which: 'live' | 'config' = 'live'): Element {
  const definitions = plain(network.definitions);
  const kept = definitions?.[which] ?? definitions?.config ?? definitions?.live;
  if (kept) return copyElement(kept);
  const { name, forward, bridge, address, dhcp } = network;
  const root = element('network', {}, [
    textElement('name', name),
    textElement('uuid', uuidFrom(`${name}/network`, 'b')),
  ]);
  const own = parseCidr(address ?? '');
  if (forward === 'nat') part(root, 'forward');
  part(root, 'bridge', { name: bridge });
  part(root, 'mac', { address: bridgeInterface(network).mac });
  if (own) part(root, 'ip', { address: own.address, netmask: netmaskOf(own.prefix) });
  if (dhcp) part(part(part(root, 'ip'), 'dhcp'), 'range', { start: dhcp.first, end: dhcp.last });
  return tidy(root);
}

function tidy(root: Element): Element {
  root.attributes = {};
  if (childNamed(root, 'forward')) part(root, 'forward', { mode: 'nat' });
  part(root, 'bridge', { name: '', stp: 'on', delay: '0' });
  for (const parent of [root, ...root.children])
    parent.children = parent.children.filter(
      ({ name, children, attributes }) => !/^(dns|dhcp)$/.test(name) || children.length > 0 || attributes.enable,
    );
  for (const ip of childrenNamed(root, 'ip')) {
    // libvirt ends this element on a line of its own, empty or not.
    if (ip.children.length === 0) ip.text = '\n  ';
    for (const dhcp of ip.children) arrange(dhcp, 'range host');
  }
  arrange(root, 'name uuid metadata forward bridge mtu mac domain dns ip');
  return root;
}

export const ipv4Of = (root: Element): Element | undefined =>
  childrenNamed(root, 'ip').find(({ attributes }) => attributes.family !== 'ipv6');

function addressOf(
  { attributes: { address, netmask, prefix } }: Element,
  where: string,
): { address: string; prefix: number } {
  if (address === undefined) throw new LibvirtError(`XML error: Missing required address attribute in ${where}`);
  if (!isIpv4(address)) throw new LibvirtError(`XML error: Invalid address '${address}' in ${where}`);
  const length = prefix === undefined ? prefixOfNetmask(netmask ?? '255.255.255.0') : Number(prefix);
  if (length === null) throw new LibvirtError(`XML error: Invalid netmask '${netmask}' in ${where}`);
  if (!parseCidr(`${address}/${length}`))
    throw new LibvirtError(`unsupported configuration: Invalid IPv4 prefix '${prefix}' in ${where}`);
  return { address, prefix: length };
}

function rangeOf(
  { attributes }: Element,
  own: { address: string; prefix: number },
  where: string,
): NetworkSettings['dhcp'] {
  const [first = '', last = ''] = ['start', 'end'].map((end) => {
    const text = entryOf(attributes, end);
    if (text === undefined) throw new LibvirtError(`XML error: Missing '${end}' attribute in dhcp range for ${where}`);
    if (!isIpv4(text)) throw new LibvirtError(`Cannot parse socket address '${text}': Name or service not known`);
    return text;
  });
  const range = `internal error: range ${first} - ${last}`;
  if (![first, last].every((end) => inPrefix(end, own.address, own.prefix)))
    throw new LibvirtError(`${range} is not entirely within network ${own.address}/${own.prefix}`);
  if ((parseIpv4(last) ?? 0) < (parseIpv4(first) ?? 0)) throw new LibvirtError(`${range} is reversed `);
  return { first, last };
}

function reservationOf({ attributes: { mac, name, ip } }: Element, where: string) {
  if (mac !== undefined && !isMac(mac))
    throw new LibvirtError(`XML error: Cannot parse MAC address '${mac}' in ${where}`);
  if (!mac && !name)
    throw new LibvirtError(`XML error: Static host definition in IPv4 ${where} must have mac or name attribute`);
  if (!ip || !isIpv4(ip))
    throw new LibvirtError(
      `XML error: ${ip ? 'Invalid' : 'Missing'} IP address in static host definition for ${where}`,
    );
  return { ip, ...(mac && { mac: mac.toLowerCase() }), ...(name && { name }) };
}

function namesOf(host: Element, where: string) {
  const { ip = '' } = host.attributes;
  const names = childrenNamed(host, 'hostname').map(({ text = '' }) => ({ name: text, address: ip }));
  if (!isAddress(ip)) throw new LibvirtError(`${ip ? 'Invalid' : 'Missing'} IP address in ${where} DNS HOST record`);
  if (names.length === 0) throw new LibvirtError(`Missing hostname in ${where} DNS HOST record`);
  return names;
}

/** Checks a definition, and gives what it comes to. Throws LibvirtError. */
function settingsOf(root: Element): NetworkSettings {
  const where = `network '${textOf(root, 'name')}'`;
  const ip = ipv4Of(tidy(root));
  const own = ip && addressOf(ip, where);
  const dhcp = ip && childNamed(ip, 'dhcp');
  const { mode = 'none' } = attributesOf(root, 'forward');
  const mac = attributesOf(root, 'mac').address ?? '';
  const bridge = attributesOf(root, 'bridge').name ?? '';
  if (mode === 'bridge') return { bridge, isHostBridge: true, address: null, forward: 'none', dhcp: null };
  if (/^(private|vepa|passthrough|hostdev)$/.test(mode)) throw notSimulated(`forwarding of type '${mode}'`);
  if (!/^(none|nat|route|open)$/.test(mode))
    throw new LibvirtError(`unsupported configuration: unknown forwarding type '${mode}'`);
  if (mode !== 'none' && !own)
    throw new LibvirtError(`XML error: ${mode} forwarding requested, but no IP address provided for ${where}`);
  if (!isMac(mac)) throw new LibvirtError(`XML error: Invalid bridge mac address '${mac}' in ${where}`);
  return {
    bridge,
    mac,
    address: own ? `${own.address}/${own.prefix}` : null,
    // The router outside knows no way back into a routed network.
    forward: mode === 'nat' ? 'nat' : 'none',
    dhcp: (own && childrenNamed(dhcp, 'range').map((range) => rangeOf(range, own, where))[0]) ?? null,
    domain: attributesOf(root, 'domain').name ?? null,
    reserved: childrenNamed(dhcp, 'host').map((host) => reservationOf(host, where)),
    names: childrenNamed(childNamed(root, 'dns'), 'host').flatMap((host) => namesOf(host, where)),
  };
}

function definitionsOf(network: Network): NonNullable<Network['definitions']> {
  const present = networkDefinition(network);
  network.definitions ??= { config: present, settings: settingsOf(present) };
  if (network.active) network.definitions.live ??= present;
  return network.definitions;
}

export function setLiveNetwork(network: Network, root: Element): void {
  definitionsOf(network).live = root;
  Object.assign(network, settingsOf(root));
}

/** Makes a network, or sets what the one of this name and UUID is started from. Throws LibvirtError. */
export function defineNetwork(world: World, host: Machine, root: Element): Network {
  const name = textOf(root, 'name');
  const others = Object.values(world.networks).filter((other) => other.name !== name);
  let number = 0;
  while (others.some(({ bridge }) => bridge === `virbr${number}`)) number++;
  part(root, 'bridge', { name: `virbr${number}` });
  part(root, 'mac').attributes.address ??= randomMac(world);
  identify(
    world,
    root,
    Object.values(world.networks).map((other) => networkDefinition(other)),
  );
  const settings = settingsOf(root);
  if (settings.isHostBridge && host.kind === 'hypervisor') throw notSimulated("forwarding of type 'bridge'");
  if (others.some(({ bridge }) => bridge === settings.bridge))
    throw new LibvirtError(`internal error: bridge name '${settings.bridge}' already in use.`);
  const network = entryOf(world.networks, name) ?? { name, ...settings, active: false, autostart: false };
  setEntry(world.networks, name, network);
  Object.assign(definitionsOf(network), { config: root, settings });
  if (!network.active) Object.assign(network, settings);
  keepFile(world, host, 'network', name, root);
  return network;
}

/** The host's interface that already has a network's subnet. */
export function subnetUser(world: World, host: Machine, network: Network) {
  const own = parseCidr(network.address ?? '');
  return interfacesOf(world, host).find(({ addresses }) =>
    addresses.some(({ address, prefix }) => prefix === own?.prefix && inPrefix(own.address, address, prefix)),
  );
}

export function startNetwork(world: World, host: Machine, network: Network): void {
  if (network.active) throw invalid('network is already active');
  const user = subnetUser(world, host, network);
  if (user) throw new LibvirtError(`internal error: Network is already in use by interface ${user.name}`);
  network.active = true;
}

/** An active network goes on as a transient one. */
export function undefineNetwork(world: World, host: Machine, network: Network): void {
  const definitions = definitionsOf(network);
  if (!definitions.config) throw invalid("can't undefine transient network");
  definitions.config = null;
  network.autostart = false;
  keepFile(world, host, 'network', network.name, null);
  if (!network.active) stopNetwork(world, network);
}
