import { profileOf } from '../../../../machine/distribution/profile';
import { interfacesOf, LOOPBACK } from '../../../../network/interfaces';
import type { Nic } from '../../../../world/network';
import { element } from '../../../../xml/new';
import { labels } from '../../../kit/labels';
import { LibvirtError } from '../libvirt/errors';
import { byName, type Call, type Command, type Commands, lines, listing } from './command';
import { isListed } from './objects';
import { dump } from './xml';

const version: Command = ({ libvirt: { host, isMock }, args }) => {
  const [driver, release] = isMock ? ['TEST', '0.0.2'] : ['QEMU', profileOf(host).virtualization.qemuVersion];
  return lines([
    'Compiled against library: libvirt 9.0.0',
    'Using library: libvirt 9.0.0',
    `Using API: ${driver} 9.0.0`,
    `Running hypervisor: ${driver} ${release}`,
    ...(args.has('daemon') ? ['Running against daemon: 9.0.0'] : []),
  ]);
};

const nodeinfo: Command = ({ libvirt: { host, isMock } }) => {
  // The test driver's host has two of everything.
  const each = isMock ? 2 : 1;
  const rows = {
    'CPU model': isMock ? 'i686' : 'x86_64',
    'CPU(s)': host.cpus,
    'CPU frequency': `${isMock ? 1400 : 2394} MHz`,
    'CPU socket(s)': each,
    'Core(s) per socket': host.cpus / each ** 3,
    'Thread(s) per core': each,
    'NUMA cell(s)': each,
    'Memory size': `${host.memoryMib * 1024} KiB`,
  };
  return labels(
    Object.entries(rows).map(([label, value]) => [label, String(value)]),
    { width: 21 },
  );
};

export const hostCommands: Commands = {
  'hostname  Show the name of the host': ({ libvirt }) => `${libvirt.host.hostname}\n`,
  'nodeinfo  Show what the host has': nodeinfo,
  'uri  Show what virsh is connected to': ({ libvirt }) => `${libvirt.uri}\n`,
  'version [--daemon]  Show versions': version,
};

const hostInterfaces = ({ libvirt }: Call) => [LOOPBACK, ...interfacesOf(libvirt.world, libvirt.host)].sort(byName);

function findInterface(call: Call): Nic {
  const key = call.args.get('interface');
  const nic = hostInterfaces(call).find(({ name, mac }) => key === name || key === mac);
  if (!nic)
    throw new LibvirtError(
      `failed to get interface '${key}'`,
      `Interface not found: couldn't find interface named '${key}'`,
    );
  return nic;
}

const list: Command = (call) => {
  const shown = hostInterfaces(call).filter(({ up }) => isListed(call.args, up, true, true));
  return listing(
    call,
    ['Name', 'State', 'MAC Address'],
    shown.map(({ name, up, mac }) => [name, up ? 'active' : 'inactive', mac]),
  );
};

const dumpxml: Command = (call) => {
  const { name, network, mtu, up, mac } = findInterface(call);
  const parts = [
    element('mtu', { size: String(mtu) }),
    element('link', { state: up ? 'up' : 'down' }),
    element('mac', { address: mac }),
  ];
  return dump(element('interface', { type: network === null ? 'ethernet' : 'bridge', name }, parts), call.args);
};

/** On CentOS Stream 9 libvirt only looks at the host's interfaces: NetworkManager changes them. */
export const interfaceCommands: Commands = {
  'iface-dumpxml <interface> [--inactive] [--xpath <string>] [--wrap]  Show an interface of the host as XML': dumpxml,
  'iface-list [--inactive] [--all]  Show the interfaces of the host': list,
  'iface-mac <interface>  Show the MAC address of an interface': (call) => `${findInterface(call).mac}\n`,
  'iface-name <interface>  Show the name of an interface': (call) => `${findInterface(call).name}\n`,
};
