import { namesIn, notSimulated } from '../../../../kernel/support';
import { isUnsimulatedBondOption } from '../manager/software-devices';
import type { Property } from './properties';

/** The properties that NetworkManager acts on here, and those that would change nothing observable. */
const SIMULATED = `connection.id connection.uuid connection.type connection.interface-name connection.autoconnect
  connection.autoconnect-priority connection.autoconnect-slaves connection.timestamp connection.zone connection.master
  connection.slave-type connection.stable-id connection.metered 802-3-ethernet.mac-address 802-3-ethernet.mtu
  ipv4.method
  ipv4.addresses ipv4.gateway ipv4.routes ipv4.route-metric ipv4.dns ipv4.dns-search ipv4.ignore-auto-dns
  ipv4.ignore-auto-routes ipv4.never-default ipv6.method ipv6.addresses ipv6.ignore-auto-dns ipv6.ignore-auto-routes
  ipv6.never-default`;

/** Real settings that no profile here can have. */
const OTHER_SETTINGS = `802-1x 802-11-wireless 802-11-wireless-security bond-port bridge-port dcb ethtool hostname infiniband
  ip-tunnel loopback macsec macvlan match ovs-bridge ovs-interface ovs-port sriov tc team team-port tun user veth vlan
  vpn vrf vxlan wifi wifi-sec wireguard`;

/** Real short arguments, and real properties of the settings that profiles do have. */
const OTHER_ARGUMENTS = `config dev destination-port egress flags hairpin id ingress local p-key parent path-cost peer remote
  ssid table tap transport-mode bridge.group-address bridge.group-forward-mask bridge.multicast-querier
  bridge.multicast-router bridge.vlan-default-pvid bridge.vlan-filtering bridge.vlan-protocol bridge.vlans`;

/** The message for a real argument that nmcli cannot store here. Undefined for any other word. */
export function unsimulatedArgument(word: string): string | undefined {
  if (word === 'remove') return notSimulated('removing a setting');
  const [setting = '', name] = word.split('.');
  if (name !== undefined && namesIn(OTHER_SETTINGS).includes(setting)) return notSimulated(`the setting ${setting}`);
  return namesIn(OTHER_ARGUMENTS).includes(word) ? notSimulated(`the property ${word}`) : undefined;
}

/** The message for a value that is stored in the profile and has no effect. Undefined for a default. */
export function unreadValue({ setting, name, unset }: Property, value: string): string | undefined {
  const full = `${setting}.${name}`;
  if (full === 'bond.options') {
    const ignored = [...value.matchAll(/(\w+)=([^,]*)/g)].flatMap(([, option = '', text = '']) =>
      isUnsimulatedBondOption(option, text) ? option : [],
    );
    return ignored.length > 0 ? notSimulated(`the effect of ${ignored.join(', ')}`) : undefined;
  }
  // Bridges here forward at once, as they do without the spanning tree protocol.
  if (full === 'bridge.stp' && /^(no|off|false)$/.test(value)) return undefined;
  if (value === '' || value === unset.split(' ')[0] || namesIn(SIMULATED).includes(full)) return undefined;
  return notSimulated(`the effect of ${full}`);
}
