/** What the host is and can run. */
import { profileOf } from '../../../../machine/distribution/profile';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBVIRT } from '../../../../xml/format';
import { element, textElement } from '../../../../xml/new';
import { domainUuid } from '../domains';
import { LibvirtError } from '../libvirt/errors';
import { type Command, type Commands, lines } from './command';
import { upTo } from './cpu-list';
import { CPU_MODELS, HOST_MODEL } from './cpu-models';
import { checkArchitecture, domainCapabilities, MOST_VCPUS } from './domain-capabilities';
import { PAGE_SIZES } from './host-resources';

const pageSize = (size: number) => ({ unit: 'KiB', size: String(size) });

function processor({ cpus }: Machine): Element {
  return element('cpu', {}, [
    textElement('arch', 'x86_64'),
    textElement('model', HOST_MODEL),
    textElement('vendor', 'Intel'),
    element('topology', { sockets: '1', dies: '1', cores: String(cpus), threads: '1' }),
    ...PAGE_SIZES.map((size) => element('pages', pageSize(size))),
  ]);
}

function topology({ cpus, memoryMib }: Machine): Element {
  const kib = memoryMib * 1024;
  const cores = upTo(cpus)
    .map(String)
    .map((id) => element('cpu', { id, socket_id: '0', die_id: '0', core_id: id, siblings: id }));
  const cell = element('cell', { id: '0' }, [
    textElement('memory', String(kib), { unit: 'KiB' }),
    ...PAGE_SIZES.map((size, at) => textElement('pages', String(at === 0 ? kib / size : 0), pageSize(size))),
    element('distances', {}, [element('sibling', { id: '0', value: '10' })]),
    element('cpus', { num: String(cpus) }, cores),
  ]);
  return element('topology', {}, [element('cells', { num: '1' }, [cell])]);
}

function hostPart(host: Machine): Element {
  const transports = ['tcp', 'rdma'].map((name) => textElement('uri_transport', name));
  const cache = { id: '0', level: '3', type: 'both', size: '16', unit: 'MiB', cpus: `0-${host.cpus - 1}` };
  const securityModels = [profileOf(host).selinux ? 'selinux' : 'none', 'dac'];
  return element('host', {}, [
    textElement('uuid', domainUuid(host)),
    processor(host),
    element('power_management'),
    element('iommu', { support: 'no' }),
    element('migration_features', {}, [element('live'), element('uri_transports', {}, transports)]),
    topology(host),
    element('cache', {}, [element('bank', cache)]),
    ...securityModels.map((model) => element('secmodel', {}, [textElement('model', model), textElement('doi', '0')])),
  ]);
}

function guestPart(host: Machine): Element {
  const { emulator, machineType } = profileOf(host).virtualization;
  const maxCpus = String(MOST_VCPUS);
  return element('guest', {}, [
    textElement('os_type', 'hvm'),
    element('arch', { name: 'x86_64' }, [
      textElement('wordsize', '64'),
      textElement('emulator', emulator),
      textElement('machine', machineType, { maxCpus }),
      textElement('machine', 'q35', { canonical: machineType, maxCpus }),
      element('domain', { type: 'qemu' }),
      element('domain', { type: 'kvm' }),
    ]),
    element('features', {}, [
      element('acpi', { default: 'on', toggle: 'yes' }),
      element('apic', { default: 'on', toggle: 'no' }),
      element('cpuselection'),
      element('deviceboot'),
      element('disksnapshot', { default: 'on', toggle: 'no' }),
    ]),
  ]);
}

const capabilities: Command = ({ libvirt: { host } }) => {
  const parts = [hostPart(host), guestPart(host)].map((part) => formatXml(part, LIBVIRT).replace(/^(?=.)/gm, '  '));
  return `<capabilities>\n\n${parts.join('\n')}\n</capabilities>\n\n`;
};

/** The firmware and the board are known only of a virtual machine. */
const systemInfo: Command = ({ libvirt: { host } }) => {
  const block = (name: string, entries: Record<string, string>) =>
    element(
      name,
      {},
      Object.entries(entries).map(([key, value]) => textElement('entry', value, { name: key })),
    );
  const { seabiosVersion, machineType } = profileOf(host).virtualization;
  const isVirtual = host.virtualization === 'kvm';
  const board = { manufacturer: 'QEMU', product: 'Standard PC (Q35 + ICH9, 2009)', version: machineType };
  const blocks = [
    ...(isVirtual ? [block('bios', { vendor: 'SeaBIOS', version: seabiosVersion })] : []),
    block('system', { ...(isVirtual && board), uuid: domainUuid(host) }),
    block('processor', { socket_destination: 'CPU 0', type: 'Central Processor' }),
    block('memory_device', { size: `${host.memoryMib} MB`, form_factor: 'DIMM' }),
  ];
  return formatXml(element('sysinfo', { type: 'smbios' }, blocks), LIBVIRT);
};

const cpuModels: Command = ({ args }) => {
  checkArchitecture(args.get('arch'), 'failed to get CPU model names', 'cannot find architecture');
  return lines(CPU_MODELS);
};

const maxVcpus: Command = ({ args }) => {
  const type = args.value('type') ?? 'qemu';
  if (!/^(qemu|kvm)$/i.test(type)) throw new LibvirtError(`invalid argument: unknown type '${type}'`);
  return '255\n';
};

const sevInfo: Command = () => {
  throw new LibvirtError(
    'Unable to get host SEV information',
    'Operation not supported: QEMU does not support SEV guest',
  );
};

export const capabilityCommands: Commands = {
  'capabilities  Show what the host is and which guests it can run': capabilities,
  'cpu-models <arch>  Show the processor models that libvirt knows': cpuModels,
  'domcapabilities [--virttype <string>] [--emulatorbin <string>] [--arch <string>] [--machine <string>]  Show what a domain can have on this host':
    domainCapabilities,
  'maxvcpus [--type <string>]  Show how many processors a domain can have': maxVcpus,
  "nodesevinfo  Show the host's support for encrypted guests": sevInfo,
  "sysinfo  Show the host's SMBIOS data": systemInfo,
};
