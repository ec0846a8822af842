import { plain } from '../../../../kernel/plain';
import { entryOf } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import { domainName } from '../../../../machine/domain';
import { readQuantity } from '../../../../machine/quantity';
import type { Hardware } from '../../../../world/libvirt';
import type { Machine, MachineState } from '../../../../world/machine';
import type { Nic } from '../../../../world/network';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { element, textElement } from '../../../../xml/new';
import { childNamed, copyElement } from '../../../../xml/walk';
import { libvirtSize } from '../../../kit/size';
import { domains, domainUuid, isOn, uuidFrom } from '../domains';
import { IMAGES, imageAt } from '../images';
import { arrange, childrenNamed, drop, part, textOf } from './definition';
import {
  completeDisk,
  completeInterface,
  DEVICE_PARTS,
  devicesOf,
  diskElement,
  disksOf,
  interfaceElement,
  macOf,
  mediaOf,
  nicsOf,
  sourceOf,
  targetOf,
} from './devices';
import { LibvirtError, notSimulated } from './errors';
import { assignPorts, pciAddress, rootPort } from './pci';

const PARTS =
  'name uuid title description metadata memory currentMemory vcpu resource os features cpu clock on_poweroff on_reboot on_crash pm devices';
const DEVICES =
  'emulator disk controller interface serial console channel input graphics audio video watchdog memballoon rng';
/** virt-install adds spare slots for devices that are plugged in later. */
const ROOT_PORTS = 14;

/** KiB; 0 where the element is missing. Throws LibvirtError. */
export function memoryOf(domain: Element, name: 'memory' | 'currentMemory'): number {
  const memory = childNamed(domain, name);
  if (!memory) return 0;
  const [text, unit] = [memory.text?.trim() ?? '', memory.attributes.unit ?? ''];
  if (!/^\d{1,15}$/.test(text))
    throw new LibvirtError(`XML error: Invalid value '${text}' for element or attribute './${name}[1]'`);
  const bytes = readQuantity(text + unit, libvirtSize);
  if (bytes === undefined) throw new LibvirtError(`invalid argument: unknown suffix '${unit}'`);
  if (bytes > 2 ** 59) throw new LibvirtError('numerical overflow: size value too large');
  return Math.ceil(bytes / 1024);
}

export function cpusOf(domain: Element): { maximum: number; current: number } {
  const maximum = Number(textOf(domain, 'vcpu'));
  return { maximum, current: Number(childNamed(domain, 'vcpu')?.attributes.current ?? maximum) };
}

function completeSize(domain: Element): void {
  const memory = memoryOf(domain, 'memory');
  if (memory === 0)
    throw new LibvirtError('XML error: Memory size must be specified via <memory> or in the <numa> configuration');
  const currentMemory = Math.min(memory, memoryOf(domain, 'currentMemory') || memory);
  for (const [name, size] of Object.entries({ memory, currentMemory }))
    Object.assign(part(domain, name), textElement(name, String(size), { unit: 'KiB' }));
  part(domain, 'vcpu', { placement: 'static' }).text ??= '1';
  const { maximum, current } = cpusOf(domain);
  if (!Number.isInteger(maximum) || maximum < 1)
    throw new LibvirtError('XML error: maximum vcpus count must be an integer');
  if (!Number.isInteger(current) || current < 1)
    throw new LibvirtError('XML error: current vcpus count must be an integer');
  if (current > maximum)
    throw new LibvirtError(`unsupported configuration: maximum vCPU count must not be less than current vCPU count`);
}

function completeWatchdog({ attributes }: Element): void {
  attributes.action ??= 'reset';
  if (!/^(reset|shutdown|poweroff|pause|none|dump|inject-nmi)$/.test(attributes.action))
    throw new LibvirtError(
      `XML error: Invalid value for attribute 'action' in element 'watchdog': '${attributes.action}'.`,
    );
}

/** Checks a definition and fills in what libvirt does. Throws LibvirtError. */
export function completeDomain(host: Machine, domain: Element): Element {
  const { type } = domain.attributes;
  if (type === undefined) throw new LibvirtError('internal error: missing domain type attribute');
  if (!/^(kvm|qemu|test)$/.test(type)) throw new LibvirtError(`unsupported configuration: invalid domain type ${type}`);
  const os = part(domain, 'os');
  if (!part(os, 'type', { arch: 'x86_64' }).text) throw new LibvirtError('XML error: an os <type> must be specified');
  part(os, 'boot', { dev: 'hd' });
  completeSize(domain);
  part(domain, 'clock', { offset: 'utc' });
  for (const [event, action] of Object.entries({ poweroff: 'destroy', reboot: 'restart', crash: 'destroy' }))
    part(domain, `on_${event}`).text ??= action;
  forgetRuntime(domain);
  const devices = part(domain, 'devices');
  const disks = devicesOf(domain, 'disk');
  for (const [at, disk] of disks.entries()) completeDisk(disk, disks.slice(0, at));
  devicesOf(domain, 'interface').forEach(completeInterface);
  devicesOf(domain, 'watchdog').forEach(completeWatchdog);
  const unsupported =
    host.kind === 'hypervisor' &&
    devices.children.find(({ attributes }) => /^(block|direct)$/.test(attributes.type ?? ''));
  if (unsupported) throw notSimulated(`<${unsupported.name} type='${unsupported.attributes.type}'> on the host`);
  if (childNamed(devices, 'serial') || childNamed(devices, 'console')) {
    part(part(devices, 'serial', { type: 'pty' }), 'target', { port: '0' });
    part(part(devices, 'console', { type: 'pty' }), 'target', { type: 'serial', port: '0' });
  }
  if (type !== 'test') addChipset(host, domain);
  arrange(domain, PARTS);
  arrange(devices, DEVICES);
  return domain;
}

/** What every machine of QEMU's has. */
function addChipset(host: Machine, domain: Element): void {
  const { emulator, machineType: machine } = profileOf(host).virtualization;
  const { attributes } = part(part(domain, 'os'), 'type');
  if ((attributes.machine ?? 'q35') === 'q35') attributes.machine = machine;
  if (!childNamed(domain, 'cpu'))
    part(part(domain, 'cpu', { mode: 'custom', match: 'exact', check: 'none' }), 'model', { fallback: 'forbid' }).text =
      'qemu64';
  const devices = part(domain, 'devices');
  part(devices, 'emulator').text ??= emulator;
  const builtIn = [
    element('controller', { type: 'usb', index: '0', model: 'qemu-xhci' }),
    element('controller', { type: 'sata', index: '0' }, [pciAddress(0, 0x1f, 2)]),
    element('controller', { type: 'pci', index: '0', model: 'pcie-root' }),
    element('input', { type: 'mouse', bus: 'ps2' }),
    element('input', { type: 'keyboard', bus: 'ps2' }),
  ];
  const has = ({ name, attributes: { type } }: Element) =>
    devicesOf(domain, name).some((own) => own.attributes.type === type && own.attributes.model !== 'pcie-root-port');
  devices.children.push(...builtIn.filter((device) => !has(device)));
  for (const serial of devicesOf(domain, 'serial'))
    part(part(serial, 'target', { type: 'isa-serial' }), 'model', { name: 'isa-serial' });
  part(devices, 'audio', { id: '1', type: 'none' });
  part(devices, 'memballoon', { model: 'virtio' });
  assignPorts(devices);
}

/** What `dumpxml` says of a running domain means nothing in a definition. */
function forgetRuntime(domain: Element): void {
  delete domain.attributes.id;
  drop(domain, 'resource');
  for (const device of part(domain, 'devices').children) {
    const source = childNamed(device, 'source')?.attributes ?? {};
    drop(device, 'alias');
    delete source.portid;
    if (source.network) delete source.bridge;
    if (device.name === 'interface') drop(device, 'target');
    if (device.attributes.type === 'pty') drop(device, 'source');
  }
}

export function hardwareOf(world: World, domain: Element): Hardware {
  const media = mediaOf(domain);
  return {
    cpus: cpusOf(domain).current,
    memoryMib: Math.ceil(memoryOf(domain, 'currentMemory') / 1024),
    nics: nicsOf(world, domain),
    disks: disksOf(domain),
    ...(media.length > 0 && { media }),
    pxe: childrenNamed(childNamed(domain, 'os'), 'boot').some(({ attributes }) => attributes.dev === 'network'),
  };
}

/** A definition as virt-install hands it to libvirt. */
export function newDomain(
  { name, cpus, memoryMib }: Pick<Machine, 'name' | 'cpus' | 'memoryMib'>,
  devices: readonly Element[],
): Element {
  return element('domain', { type: 'kvm' }, [
    textElement('name', name),
    textElement('memory', String(memoryMib * 1024)),
    textElement('vcpu', String(cpus)),
    element('os', {}, [textElement('type', 'hvm', { arch: 'x86_64', machine: 'q35' })]),
    element('features', {}, [element('acpi'), element('apic')]),
    element('cpu', { mode: 'host-passthrough' }),
    element('devices', {}, [
      ...devices,
      ...Array.from({ length: ROOT_PORTS }, (_, at) => rootPort(at + 1)),
      element('console', { type: 'pty' }),
    ]),
  ]);
}

/** A guest that came with its world is defined as what it is. */
function impliedDefinition(host: Machine, guest: MachineState): Element {
  const { path, target } = guest.disk ?? { path: `${IMAGES}/${guest.name}.qcow2`, target: 'sda' };
  const domain = newDomain({ ...guest, name: domainName(guest) }, [
    diskElement({ source: path, target, format: 'qcow2', cache: 'none' }),
    ...Object.entries(guest.disks ?? {}).map(([name, { source, shared }]) =>
      diskElement({
        source,
        target: name,
        ...(shared ? { mode: 'shareable' } : { format: imageAt(host, source)?.format }),
      }),
    ),
    ...guest.network.nics
      .filter(({ dummy }) => !dummy)
      .map(({ mac, network }) =>
        interfaceElement({ mac, model: 'virtio', ...(network === null ? { type: 'user' } : { source: network }) }),
      ),
  ]);
  part(domain, 'uuid').text = domainUuid(guest);
  return completeDomain(host, domain);
}

/** A copy of what a guest runs as, or is started from; where it has only one definition, of that. */
export function definitionOf(host: Machine, guest: MachineState, which: 'live' | 'config' = 'live'): Element {
  const domain = plain(guest.domain);
  const kept = domain?.[which] ?? domain?.config ?? domain?.live;
  return kept ? copyElement(kept) : impliedDefinition(host, guest);
}

/** The host's end of a NIC. Worlds that were saved before these were counted had two to a domain. */
export function tapName(guest: MachineState, nic: Nic | undefined): string {
  if (!nic) return '-';
  const at = guest.network.nics.indexOf(nic);
  if ((guest.domain?.config ?? guest.domain?.live)?.attributes.type === 'test') return `testnet${at}`;
  if (!isOn(guest)) return '-';

  const definition = guest.domain?.live ?? guest.domain?.config;
  const device = definition ? devicesOf(definition, 'interface').find((each) => macOf(each) === nic.mac) : undefined;
  const prefix = device?.attributes.type === 'direct' ? 'macvtap' : 'vnet';
  return `${prefix}${nic.tap ?? 2 * ((guest.domainId ?? 1) - 1) + at}`;
}

/** The host's end of a running guest's serial line. */
export function consolePath(world: World, guest: MachineState): string {
  return `/dev/pts/${domains(world).filter(({ domainId = 0 }) => domainId > 0 && domainId < (guest.domainId ?? 0)).length}`;
}

/** A domain as it is, with what QEMU has given it while it runs. */
export function presentDefinition(world: World, host: Machine, guest: MachineState): Element {
  const domain = definitionOf(host, guest);
  if (!isOn(guest)) return domain;
  const isQemu = domain.attributes.type !== 'test';
  domain.attributes.id = String(guest.domainId ?? 1);
  for (const [at, device] of devicesOf(domain, 'interface').entries()) {
    const nic = guest.network.nics.find(({ mac }) => mac === macOf(device));
    const network = entryOf(world.networks, sourceOf(device) ?? '');
    part(device, 'target', { dev: tapName(guest, nic) });
    if (!nic?.plugged || childNamed(device, 'link'))
      part(device, 'link').attributes.state = nic?.plugged ? 'up' : 'down';
    if (isQemu) part(device, 'alias', { name: `net${at}` });
    if (isQemu && network)
      Object.assign(part(device, 'source').attributes, {
        portid: uuidFrom(targetOf(device), 'b'),
        bridge: network.bridge,
      });
    arrange(device, DEVICE_PARTS);
  }
  if (!isQemu) return domain;
  for (const line of [...devicesOf(domain, 'serial'), ...devicesOf(domain, 'console')])
    line.children.unshift(element('source', { path: consolePath(world, guest) }));
  part(part(domain, 'resource'), 'partition').text = '/machine';
  arrange(domain, PARTS);
  return domain;
}
