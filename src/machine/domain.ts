import { schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { tracePassed, traceRefused } from '../kernel/trace';
import { hasMains } from '../network/rack';
import { traceDeadNetwork } from '../network/trace-points';
import type { DomainDisk, Hardware } from '../world/libvirt';
import type { Machine, MachineState } from '../world/machine';
import type { Network, Nic } from '../world/network';
import type { Reason } from '../world/refusal';
import type { Disk } from '../world/storage';
import type { World } from '../world/world';
import { appendDomainLog, startLines, stopLines } from './domain-log';
import { exists, fileSize, peekInode } from './files';
import { isNodeView } from './node-view';
import { loadSystem, releaseSystem } from './system';

/* The lifecycle of a libvirt domain, which begins when a guest is started, survives reboots and ends at power-off. */

declare module '../kernel/events' {
  interface EventMap {
    /** A transient domain, which has no persistent definition, has stopped. */
    'domain.ended': { machine: string };
  }
}

/** First bytes of a qcow2 file. In a packed image, lines follow that say what is installed in it. */
export const QCOW2_MAGIC = 'QFI\u00fb';

/** Maximum number of virtual CPUs per host CPU. */
const CPU_OVERCOMMIT = 8;

export function hypervisorOf(world: World): Machine | undefined {
  if (isNodeView(world)) return entryOf(world.machines, world.node);
  const found = Object.values(plain(world.machines)).find(({ kind }) => kind === 'hypervisor');
  return found && entryOf(world.machines, found.name);
}

/** What libvirt, and so a fence agent, calls a guest. */
export const domainName = ({ name, libvirtName }: Pick<Machine, 'name' | 'libvirtName'>): string => libvirtName ?? name;

export function newNic(name: string, { mac, network, plugged = true }: Hardware['nics'][number]): Nic {
  return { name, mac, network, plugged, up: false, mtu: 1500, addresses: [] };
}

/**
 * Returns a disk as its guest sees it. A qcow2 image declared as raw has the size of its file, not its virtual
 * capacity.
 */
export function diskOf(host: Machine, { source, format, shared, serial }: DomainDisk): Disk {
  const file = peekInode(host, source);
  const size = file?.kind !== 'file' ? 0 : file.image?.format === format ? file.image.capacity : fileSize(file);
  return { size: Math.ceil(size / 512) * 512, source, ...(shared && { shared }), ...(serial && { serial }) };
}

/** Applies a domain's CPU, memory, NIC and disk definitions to a guest that is powered off. */
export function applyHardware(host: Machine, guest: Machine): void {
  if (!guest.domain) return;
  const { cpus, memoryMib, nics, disks } = plain(guest.domain.hardware);
  const [first, ...further] = disks;
  const pulled = guest.network.nics.filter(({ plugged, dummy }) => !plugged && !dummy).map(({ mac }) => mac);
  Object.assign(guest, { cpus, memoryMib });
  // The kernel numbers ethN at each boot. A predictable name, such as ens192, stays with its card.
  const named = guest.network.nics.filter(({ name, dummy }) => !dummy && !/^eth\d+$/.test(name));
  const names = new Map(named.map(({ mac, name }) => [mac, name]));
  guest.network.nics = nics.map((nic, at) =>
    newNic(names.get(nic.mac) ?? `eth${at}`, { plugged: !pulled.includes(nic.mac), ...nic }),
  );
  guest.disks = Object.fromEntries(further.map((disk) => [disk.target, diskOf(host, disk)]));
  if (first) guest.disk = { path: first.source, target: first.target };
  else delete guest.disk;
}

/** Allocates the number of the next `vnet` interface. */
export function nextTap(host: Machine): number {
  host.taps = (host.taps ?? 2 * (host.lastDomainId ?? 0)) + 1;
  return host.taps - 1;
}

export function nextDomainId(host: Machine): number {
  host.taps ??= 2 * (host.lastDomainId ?? 0);
  host.lastDomainId = (host.lastDomainId ?? 0) + 1;
  return host.lastDomainId;
}

export function logDomainStart(world: World, host: Machine, guest: MachineState): void {
  appendDomainLog(world, host, domainName(guest), startLines(world, host, guest, domainName(guest)));
}

function logDomainEnd(world: World, guest: Machine, reason: NonNullable<Machine['offReason']>): void {
  const host = guest.domainId !== undefined && reason !== 'from snapshot' && hypervisorOf(world);
  // A node that has lost its power had no time to write.
  if (!host || (isNodeView(world) && !entryOf(host.qemu, guest.name))) return;
  appendDomainLog(world, host, domainName(guest), stopLines(world, host, guest, reason));
}

export function beginDomain(world: World, guest: Machine): void {
  const host = guest.kind === 'guest' && guest.domainId === undefined && hypervisorOf(world);
  if (!host) return;
  applyHardware(host, guest);
  if (!isNodeView(world)) loadSystem(world, host, guest);
  guest.domainId = nextDomainId(host);
  for (const nic of guest.network.nics) if (!nic.dummy) nic.tap = nextTap(host);
  logDomainStart(world, host, guest);
  delete guest.offReason;
  // A saved memory image no longer matches the disk once the guest has run again.
  delete guest.saved;
}

/** A caller that knows better than `reason` why it switches a guest off sets `offReason` beforehand. */
export function endDomain(world: World, guest: Machine, reason: NonNullable<Machine['offReason']>): void {
  logDomainEnd(world, guest, guest.offReason ?? reason);
  guest.offReason ??= reason;
  delete guest.domainId;
  delete guest.stateReason;
  const host = guest.domain && hypervisorOf(world);
  if (!guest.domain || !host) return;
  if (guest.domain.config) delete guest.domain.live;
  // Remove a transient domain in a separate event, because the caller may still be using the machine.
  else schedule(world, 0, 'domain.ended', { machine: guest.name });
  applyHardware(host, guest);
}

/**
 * Deletes a guest from the world if it is off and has no definition. Its installed system remains in its disk image.
 */
export function removeIfTransient(world: World, name: string): void {
  const [guest, host] = [entryOf(world.machines, name), hypervisorOf(world)];
  if (!host || guest?.domain?.config !== null || guest.domainId !== undefined) return;
  releaseSystem(world, host, guest);
  delete world.machines[name];
}

export function stopNetwork(world: World, network: Network): void {
  const { definitions } = network;
  network.active = false;
  if (!definitions) return;
  delete definitions.live;
  if (definitions.config) Object.assign(network, plain(definitions.settings));
  else delete world.networks[network.name];
}

/** Returns libvirt's error for attaching a NIC to a missing or inactive network, if any. */
export function networkProblem(world: World, name: string | null): string | undefined {
  if (name === null || entryOf(world.networks, name)?.active) return undefined;
  traceDeadNetwork(world, name);
  return entryOf(world.networks, name)
    ? `Requested operation is not valid: network '${name}' is not active`
    : `Network not found: no network with matching name '${name}'`;
}

/** Returns the disk images attached to a guest. */
export function imagesOf({ disk, disks = {} }: Pick<Machine, 'disk' | 'disks'>): Pick<Disk, 'source' | 'shared'>[] {
  return [...(disk ? [{ source: disk.path }] : []), ...Object.values(disks)];
}

const activeGuests = (world: World) =>
  Object.values(plain(world.machines)).filter(({ domainId }) => domainId !== undefined);

/**
 * Whether a running domain has locked a disk image. The lock does not apply if both that domain and the caller share
 * the image.
 */
export function isLocked(world: World, path: string, shared = false): boolean {
  return activeGuests(world)
    .flatMap(imagesOf)
    .some((open) => open.source === path && !(shared && open.shared));
}

export const missingFile = (path: string): string => `Cannot access storage file '${path}': No such file or directory`;

/** Returns libvirt's error for a domain that cannot be started, if any. */
export function startProblem(world: World, host: Machine, guest: MachineState): string | undefined {
  if (isNodeView(world)) return world.startProblem(guest);
  if (!hasMains(world, guest.name)) {
    traceRefused('power.mains', guest.name, guest.name);
    return 'Requested operation is not valid: the machine has no power';
  }

  const refused = (reason: Reason, subject: string, message: string) => {
    traceRefused(reason, host.name, subject, guest.name);
    return message;
  };
  const exited = 'internal error: process exited while connecting to monitor: qemu-kvm:';
  for (const { source, shared } of imagesOf(guest)) {
    const file = peekInode(host, source);
    if (file?.kind !== 'file') return refused('image.missing', source, missingFile(source));
    const backing = file.image?.backing?.path;
    if (backing && !exists(host, backing))
      return refused(
        'image.backing',
        backing,
        `Cannot access backing file '${backing}' of storage file '${source}': No such file or directory`,
      );
    const declared = guest.domain?.hardware.disks.find((disk) => disk.source === source)?.format;
    if (declared === 'qcow2' && file.image?.format !== declared && !file.content.startsWith(QCOW2_MAGIC))
      return refused('image.format', source, `${exited} Image is not in qcow2 format`);
    if (isLocked(world, source, shared))
      return refused(
        'image.locked',
        source,
        `${exited} Failed to get "write" lock\nIs another process using the image [${source}]?`,
      );
  }
  const absent = guest.domain?.hardware.media?.find((path) => !exists(host, path));
  if (absent) return refused('image.missing', absent, missingFile(absent));
  tracePassed('image', host.name);

  const total = (of: 'cpus' | 'memoryMib') => activeGuests(world).reduce((sum, other) => sum + other[of], guest[of]);
  if (total('memoryMib') > host.memoryMib)
    return refused(
      'capacity.memory',
      `${guest.memoryMib} MiB`,
      `${exited} cannot set up guest memory 'pc.ram': Cannot allocate memory`,
    );
  if (total('cpus') > CPU_OVERCOMMIT * host.cpus)
    return refused(
      'capacity.cpus',
      `${guest.cpus} vCPU`,
      `${exited} kvm_init_vcpu failed: Resource temporarily unavailable`,
    );
  tracePassed('capacity', host.name);

  for (const { network } of guest.network.nics) {
    const problem = networkProblem(world, network);
    if (problem) return problem;
  }
  return undefined;
}
