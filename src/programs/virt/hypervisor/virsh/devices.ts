import { entryOf } from '../../../../kernel/records';
import { setCable } from '../../../../network/links';
import { findDevice } from '../../../../storage/devices';
import { changeDevice } from '../../../../storage/udev';
import type { DomainDisk } from '../../../../world/libvirt';
import type { Machine } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { copyElement } from '../../../../xml/walk';
import { isOn } from '../domains';
import { changeImage, contentsOf, imageAt, writeImage } from '../images';
import { attributesOf, drop, parseDocument, part, randomMac } from '../libvirt/definition';
import { devicesOf, diskElement, disksOf, interfaceElement, macOf, sourceOf, targetOf } from '../libvirt/devices';
import { mustRun, onDomain } from '../libvirt/domain';
import { attempt, invalid, LibvirtError, notSimulated } from '../libvirt/errors';
import { pivot } from '../libvirt/snapshot';
import { type Answer, type Call, type Commands, done, fileText, ofDomain, scaled } from './command';
import { askedDefinition, redefine } from './definitions';
import { dump } from './xml';

/** Tells disks and channels by their targets, interfaces by their MACs, and other devices by their kind. */
function identity(device: Element): string {
  if (device.name === 'interface') return `interface ${macOf(device).toLowerCase()}`;
  return `${device.name} ${attributesOf(device, 'target').name ?? targetOf(device)}`;
}

/** Attaches or detaches a device; `noun` is what the command calls it. */
async function replug(
  call: Call,
  guest: Machine,
  verb: 'attach' | 'detach',
  noun: string,
  read: () => Element,
): Promise<Answer> {
  const { args } = call;
  if (args.has('print-xml')) return dump(read(), args);
  await attempt(`Failed to ${verb} ${noun.toLowerCase()}${args.has('file') ? ` from ${args.get('file')}` : ''}`, () => {
    const device = read();
    if (!/^(disk|interface|watchdog|rng|channel)$/.test(device.name)) throw notSimulated(`a device '${device.name}'`);
    // Without a flag these commands mean the running domain, also where there is none.
    if (!['config', 'persistent', 'current'].some(args.has)) mustRun(guest);
    redefine(call, guest, (definition, _which, { world }) => {
      const { children } = part(definition, 'devices');
      const isTaken = device.name === 'disk' && children.some((other) => identity(other) === identity(device));
      if (verb === 'attach' && isTaken && args.has('config'))
        throw invalid(`target ${targetOf(device)} already exists`);
      if (device.name === 'interface') part(device, 'mac').attributes.address ??= randomMac(world);
      const at = children.findIndex((own) => identity(own) === identity(device));
      if (verb === 'detach' && at < 0) throw new LibvirtError(`device not found: no ${identity(device)}`);
      if (verb === 'attach' && at >= 0 && device.name !== 'disk')
        throw new LibvirtError(`operation failed: domain already has ${identity(device)}`);
      if (verb === 'attach') children.push(copyElement(device));
      else children.splice(at, 1);
    });
  });
  return done(`${noun} ${verb}ed successfully`);
}

const fromFile = (verb: 'attach' | 'detach') =>
  ofDomain((guest, call) => {
    const text = fileText(call.process, call.args.get('file'));
    return replug(call, guest, verb, 'Device', () => parseDocument(text, 'device_definition'));
  });

const attachDisk = ofDomain((guest, call) => {
  const sourceType =
    call.args.value('sourcetype') ?? (findDevice(call.process.machine, call.args.get('source')) ? 'block' : 'file');
  if (sourceType !== 'file' && sourceType !== 'block') throw notSimulated(`a disk of type '${sourceType}'`);
  const { value, has } = call.args;
  const mode = has('shareable') ? 'shareable' : value('mode');
  if (mode !== undefined && mode !== 'shareable' && mode !== 'readonly')
    throw new LibvirtError(`No support for ${mode} in command 'attach-disk'`);
  const disk = diskElement({
    source: value('source'),
    target: value('target'),
    bus: value('targetbus'),
    format: value('subdriver'),
    cache: value('cache'),
    io: value('io'),
    device: value('type'),
    type: sourceType,
    serial: value('serial'),
    mode,
  });
  // virsh leaves the defaults to the daemon.
  if (!has('type')) delete disk.attributes.device;
  if (!['driver', 'subdriver', 'cache', 'io'].some(has)) drop(disk, 'driver');
  return replug(call, guest, 'attach', 'Disk', () => disk);
});

const detachDisk = ofDomain((guest, call) => {
  const key = call.args.get('target');
  const disk = devicesOf(askedDefinition(call, guest), 'disk').find(
    (each) => targetOf(each) === key || sourceOf(each) === key,
  );
  if (!disk) throw new LibvirtError(`No disk found whose source path or target is ${key}`);
  return replug(call, guest, 'detach', 'Disk', () => disk);
});

const attachInterface = ofDomain((guest, call) => {
  const { get, value } = call.args;
  if (!/^(network|bridge|direct|hostdev)$/.test(get('type')))
    throw new LibvirtError(`No support for ${get('type')} in command 'attach-interface'`);
  return replug(call, guest, 'attach', 'Interface', () =>
    interfaceElement({ type: get('type'), source: get('source'), mac: value('mac'), model: value('model') }),
  );
});

const detachInterface = ofDomain((guest, call) => {
  const [type, mac] = [call.args.get('type'), call.args.value('mac')?.toLowerCase()];
  const nics = devicesOf(askedDefinition(call, guest), 'interface').filter(
    ({ attributes }) => attributes.type === type,
  );
  const nic = nics.find((each) => macOf(each) === (mac ?? macOf(each)));
  const failed = 'Failed to detach interface';
  if (nics.length === 0) throw new LibvirtError(`No interface found whose type is ${type}`, failed);
  if (!mac && nics.length > 1)
    throw new LibvirtError(
      `Domain has ${nics.length} interfaces. Please specify which one to detach using --mac`,
      failed,
    );
  if (!nic) throw new LibvirtError(`No interface with MAC address ${mac} was found`, failed);
  return replug(call, guest, 'detach', 'Interface', () => nic);
});

/** The interface that a call names by its MAC or its end on the host. */
export function askedInterface(call: Call, guest: Machine): Element | undefined {
  const key = call.args.get('interface');
  return devicesOf(askedDefinition(call, guest), 'interface').find(
    (nic) => macOf(nic) === key.toLowerCase() || targetOf(nic) === key,
  );
}

const setLink = ofDomain((guest, call) => {
  const { libvirt, args } = call;
  const [state, device] = [args.get('state'), askedInterface(call, guest)];
  if (state !== 'up' && state !== 'down') throw new LibvirtError(`invalid link state '${state}'`);
  if (!device) throw new LibvirtError(`interface '${args.get('interface')}' not found`);
  part(device, 'link').attributes.state = state;
  if (args.has('print-xml')) return dump(device, args);
  const nic = guest.network.nics.find(({ mac }) => mac === macOf(device));
  if (nic && isOn(guest) && !args.has('config'))
    libvirt.transact((world) => setCable(world, guest.name, nic.name, state === 'up'));
  else {
    drop(device, 'target');
    redefine(call, guest, (definition) =>
      Object.assign(devicesOf(definition, 'interface').find((own) => macOf(own) === macOf(device)) ?? {}, device),
    );
  }
  return done('Device updated successfully');
});

/** Throws LibvirtError. */
export function findDisk(call: Call, guest: Machine, key: string): DomainDisk {
  const disk = disksOf(askedDefinition(call, guest)).find(({ target, source }) => key === target || key === source);
  if (!disk) throw new LibvirtError(`invalid argument: invalid path ${key} not assigned to domain`);
  if (!imageAt(call.libvirt.host, disk.source))
    throw new LibvirtError(`cannot stat file '${disk.source}': No such file or directory`);
  return disk;
}

const resize = ofDomain(async ({ name }, call) => {
  const [key, size] = [call.args.get('path'), Math.ceil(scaled(call.args, 'size') / 512) * 512];
  await attempt(`Failed to resize block device '${key}'`, () =>
    onDomain(call.libvirt, name, ({ world, host, guest }) => {
      mustRun(guest);
      const { source, target } = findDisk(call, guest, key);
      if (size < (imageAt(host, source)?.capacity ?? 0)) throw notSimulated('shrinking a disk in use');
      changeImage(world, host, source, { capacity: size });
      Object.assign(entryOf(guest.disks, target) ?? guest.systemDisk ?? {}, { size });
      for (const { name: device, backing } of Object.values(guest.devices ?? {}))
        if (backing.driver === 'file' && backing.machine === host.name && backing.path === source)
          changeDevice(world, guest, device, { size });
    }),
  );
  return { done: `Block device '${key}' is resized` };
});

const commit = ofDomain(({ name }, call) => {
  if (!call.args.has('pivot')) throw notSimulated('a commit without --pivot');
  onDomain(call.libvirt, name, (site) => {
    const { world, host, guest } = site;
    mustRun(guest);
    const { source, target } = findDisk(call, guest, call.args.get('path'));
    const chain = new Set([source]);
    for (const path of chain) chain.add(imageAt(host, path)?.backing?.path ?? path);
    const base = [...chain].slice(1).at(call.args.has('shallow') ? 0 : -1) ?? '';
    const image = imageAt(host, base);
    if (!image)
      throw new LibvirtError(`invalid argument: top '${source}' in chain for '${target}' has no backing file`);
    writeImage(world, host, base, { ...image, ...contentsOf(world, host, source) });
    pivot(site, target, source, base);
  });
  return { done: `${call.args.has('verbose') ? 'Block commit: [100 %]' : ''}\nSuccessfully pivoted` };
});

const SCOPE = '[--persistent] [--config] [--live] [--current]';

export const deviceCommands: Commands = {
  [`attach-device <domain> <file> ${SCOPE}  Give a domain the device that a file describes`]: fromFile('attach'),
  [`attach-disk <domain> <source> <target> [--targetbus <string>] [--driver <string>] [--subdriver <string>] [!--iothread <string>] [--cache <string>] [--io <string>] [--type <string>] [--mode <string>] [--sourcetype <string>] [--serial <string>] [!--wwn <string>] [--shareable] [--print-xml] ${SCOPE}  Give a domain a disk`]:
    attachDisk,
  [`attach-interface <domain> <type> <source> [!--target <string>] [--mac <string>] [!--script <string>] [--model <string>] ${SCOPE} [--print-xml]  Give a domain a network interface`]:
    attachInterface,
  'blockcommit <domain> <path> [!--base <string>] [--shallow] [!--top <string>] [--active] [!--delete] [--wait] [--verbose] [--pivot]  Merge a disk into the image below it':
    commit,
  'blockresize <domain> <path> <size>  Make a disk of a running domain bigger': resize,
  [`detach-device <domain> <file> ${SCOPE}  Take away the device that a file describes`]: fromFile('detach'),
  [`detach-disk <domain> <target> ${SCOPE} [--print-xml]  Take a disk from a domain`]: detachDisk,
  [`detach-interface <domain> <type> [--mac <string>] ${SCOPE} [--print-xml]  Take a network interface from a domain`]:
    detachInterface,
  "domif-setlink <domain> <interface> <state> [--config] [--print-xml]  Plug or unplug a domain's network cable":
    setLink,
};
