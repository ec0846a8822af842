import { stopNetwork } from '../../../../machine/domain';
import type { Network } from '../../../../world/network';
import { formatDate } from '../../../system/coreutils/dates';
import { domains, isOn } from '../domains';
import { parseDocument, part } from '../libvirt/definition';
import { invalid, LibvirtError } from '../libvirt/errors';
import { defineNetwork, networkDefinition, setLiveNetwork, startNetwork, undefineNetwork } from '../libvirt/network';
import { SECTIONS, updateNetwork } from '../libvirt/network-update';
import { type Command, type Commands, facts, fileText, listing, scopeOf, yesNo } from './command';
import { objectCommands } from './objects';
import { dump } from './xml';

const isPersistent = ({ definitions }: Network) => definitions?.config !== null;

const networks = objectCommands<Network>({
  kind: 'network',
  all: (world) => Object.values(world.networks),
  definition: networkDefinition,
  isPersistent,
  define: defineNetwork,
  stop: (world, _host, network) => stopNetwork(world, network),
  undefine: undefineNetwork,
});

const list = networks.list((call, shown) =>
  listing(
    call,
    ['Name', 'State', 'Autostart', 'Persistent'],
    shown.map((each) => [
      each.name,
      each.active ? 'active' : 'inactive',
      yesNo(each.autostart),
      yesNo(isPersistent(each)),
    ]),
  ),
);

const info: Command = (call) => {
  const network = networks.find(call);
  return facts([
    ['Name', network.name],
    ['UUID', networks.uuidOf(network)],
    ['Active', yesNo(network.active)],
    ['Persistent', yesNo(isPersistent(network))],
    ['Autostart', yesNo(network.autostart)],
    ['Bridge', network.bridge],
  ]);
};

const leases: Command = (call) => {
  const { world } = call.libvirt;
  const network = networks.find(call);
  const rows = (network.leases ?? [])
    .filter((lease) => lease.expires > world.now && (call.args.value('mac') ?? lease.mac) === lease.mac)
    .sort((a, b) => (a.mac < b.mac ? -1 : 1))
    .map((lease) => [
      formatDate(call.process, world.epoch + lease.expires, '%Y-%m-%d %H:%M:%S'),
      lease.mac,
      'ipv4',
      `${lease.address}/${network.address?.split('/')[1] ?? '24'}`,
      lease.hostname?.split('.')[0] ?? '-',
      lease.clientId ?? '-',
    ]);
  return listing(call, ['Expiry Time', 'MAC address', 'Protocol', 'IP address', 'Hostname', 'Client ID or DUID'], rows);
};

const dumpxml: Command = (call) => {
  const { libvirt, args } = call;
  const network = networks.find(call);
  const root = networkDefinition(network, args.has('inactive') ? 'config' : 'live');
  if (network.active && !args.has('inactive') && !libvirt.isMock) {
    const cables = domains(libvirt.world)
      .filter(isOn)
      .flatMap((guest) => guest.network.nics.filter((nic) => nic.network === network.name && !nic.dummy));
    if (cables.length > 0) root.attributes.connections = String(cables.length);
    if (network.forward === 'nat') part(part(part(root, 'forward'), 'nat'), 'port', { start: '1024', end: '65535' });
  }
  return dump(root, args);
};

const update: Command = (call) => {
  const { args } = call;
  const [command, section, xml] = [args.get('command'), args.get('section'), args.get('xml')];
  const scope = scopeOf(args, networks.find(call).active);
  if (!/^(add|add-first|add-last|delete|modify)$/.test(command))
    throw new LibvirtError(`unrecognized command name '${command}'`);
  if (!SECTIONS.includes(section)) throw new LibvirtError(`unrecognized section name '${section}'`);
  const text = xml.startsWith('<') ? xml : fileText(call.process, xml);
  const affected = scope.map((which) => (which === 'live' ? 'live state' : 'persistent config')).join(' and ');
  return networks.change('Failed to update network %', `Updated network % ${affected}`, (world, host, network) => {
    if (scope.includes('live') && !network.active) throw invalid('network is not running');
    if (scope.includes('config') && !isPersistent(network))
      throw invalid('cannot change persistent config of a transient network');
    for (const which of scope) {
      const root = networkDefinition(network, which);
      updateNetwork(root, command, section, parseDocument(text, 'network_update_xml'));
      if (which === 'live') setLiveNetwork(network, root);
      else defineNetwork(world, host, root);
    }
  })(call);
};

export const networkCommands: Commands = {
  'net-autostart <network> [--disable]  Start a network with the host, or not': networks.autostart,
  'net-create <file> [--validate]  Start a transient network from a file': networks.fromFile(startNetwork),
  'net-define <file> [--validate]  Make a network from a file, without starting it': networks.fromFile(),
  'net-destroy <network>  Stop a network': networks.destroy,
  'net-dhcp-leases <network> [--mac <string>]  Show the addresses that a network has given out': leases,
  'net-dumpxml <network> [--inactive] [--xpath <string>] [--wrap]  Show the definition of a network': dumpxml,
  'net-edit <network>  Change what a network is started from': networks.edit,
  'net-info <network>  Show what a network is': info,
  'net-list [--inactive] [--all] [--persistent] [--transient] [--autostart] [--no-autostart] [--uuid] [--name] [--table]  Show the networks':
    list,
  'net-name <network>  Show the name of a network': networks.name,
  'net-start <network>  Start a network': networks.verb('start', 'started', startNetwork),
  'net-undefine <network>  Forget a network': networks.undefine,
  'net-update <network> <command> <section> <xml> [!--parent-index <number>] [--config] [--live] [--current]  Change entries of its DHCP and name server':
    update,
  'net-uuid <network>  Show the UUID of a network': networks.uuid,
};
