import { plain } from '../../../../kernel/plain';
import { entryOf, setEntry } from '../../../../kernel/records';
import {
  applyHardware,
  diskOf,
  domainName,
  missingFile,
  networkProblem,
  newNic,
  nextDomainId,
  nextTap,
  removeIfTransient,
  startProblem,
} from '../../../../machine/domain';
import { appendDomainLog, libvirtLine, startLines } from '../../../../machine/domain-log';
import {
  exists,
  makeDirectory,
  makeSymlink,
  parentPath,
  peekInode,
  readFileIfThere,
  removeFile,
  writeFile,
} from '../../../../machine/files';
import { emptyMachine } from '../../../../machine/image';
import { isNodeView } from '../../../../machine/node-view';
import { powerOff, powerOffKeepingWrites, powerOn } from '../../../../machine/power';
import { restoreState, stateOf } from '../../../../machine/snapshots';
import { noticeSettings } from '../../../../machine/support-notice';
import { dropRoutes } from '../../../../network/links';
import { plugDisk, unplugDisk } from '../../../../storage/disks';
import { isLockHeldBack } from '../../../../storage/file-locks';
import type { Domain, Hardware } from '../../../../world/libvirt';
import type { Machine, MachineState } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { startAttempt } from '../attempts';
import { domainByKey, domains, isOn } from '../domains';
import { imageAt, unpackImage } from '../images';
import { isImageLocked } from '../locks';
import { stuckDomain } from '../stuck';
import type { Connection } from './connection';
import { definitionPath, identify, keepFile, part, randomMac, textOf } from './definition';
import { devicesOf, disksOf } from './devices';
import { completeDomain, definitionOf, hardwareOf } from './domain-xml';
import { invalid, LibvirtError, notSimulated, onFiles } from './errors';
import { DOMAIN_SETTINGS, settingsIn } from './setting-support';

/** As many as a cluster has nodes at most. */
const MOST_GUESTS = 32;

/** A guest with its world and its host; drafts within a transaction. */
export interface Site {
  readonly world: World;
  readonly host: Machine;
  readonly guest: Machine;
}

/** A domain by name, number or UUID. Throws LibvirtError. */
export function findDomain(world: World, key: string): Machine {
  const found = domainByKey(world, key);
  if (!found) throw new LibvirtError(`failed to get domain '${key}'`);
  return found;
}

/** The domain of a machine that was found earlier. Throws LibvirtError. */
export function guestNamed(world: World, machine: string): Machine {
  return domains(world).find(({ name }) => name === machine) ?? findDomain(world, machine);
}

/** One transaction on a domain, which may have gone while its caller waited. */
export function onDomain<R>(connection: Connection, name: string, change: (site: Site) => R): R {
  return connection.transact((world, host) => change({ world, host, guest: guestNamed(world, name) }));
}

export const isPersistent = (guest: Machine): boolean => guest.domain?.config !== null;

export function mustRun(guest: Machine): void {
  if (!isOn(guest)) throw invalid('domain is not running');
}

/** A guest's definitions, to change: while it runs it has a live one of its own. */
export function domainOf({ world, host, guest }: Site): Domain {
  const present = definitionOf(host, guest);
  guest.domain ??= { config: present, hardware: hardwareOf(world, present) };
  for (const { source, format } of guest.domain.hardware.disks) unpackImage(world, host, source, format);
  if (isOn(guest)) guest.domain.live ??= present;
  return guest.domain;
}

/** Sets what a domain is started from. Throws LibvirtError. */
export function setConfig(site: Site, definition: Element): void {
  const { world, host, guest } = site;
  const config = completeDomain(host, definition);
  const hardware = hardwareOf(world, config);
  const outer = isNodeView(world) ? world.outer : world;
  noticeSettings(outer, host.name, DOMAIN_SETTINGS, settingsIn(config), `the domain ${domainName(guest)}`);
  Object.assign(domainOf(site), { config, hardware });
  for (const { source, format } of hardware.disks) unpackImage(world, host, source, format);
  keepFile(world, host, 'domain', domainName(guest), config);
  if (!isOn(guest)) applyHardware(host, guest);
}

/** Changes a running domain: what the definition has more or less is plugged in or pulled out. Throws LibvirtError. */
export function setLive(site: Site, definition: Element): void {
  const { world, host, guest } = site;
  const before = hardwareOf(world, definitionOf(host, guest));
  const after = hardwareOf(world, completeDomain(host, definition));
  const added = after.disks.filter(({ target }) => !before.disks.some((disk) => disk.target === target));
  const absent =
    added.find(({ source }) => !imageAt(host, source))?.source ??
    after.media?.find((path) => !before.media?.includes(path) && !exists(host, path));
  if (absent) throw new LibvirtError(missingFile(absent));
  if (devicesOf(definition, 'controller').length > devicesOf(definitionOf(host, guest), 'controller').length)
    throw new LibvirtError('internal error: No more available PCI slots');
  const domain = domainOf(site);
  // A device goes when the guest's kernel has let go of it.
  const hasKernel = !guest.blank || entryOf(host.qemu, guest.name)?.os.state === 'running';
  if (!hasKernel && after.disks.length + after.nics.length < before.disks.length + before.nics.length) return;
  if (guest.disk && after.disks[0]?.target !== guest.disk.target)
    throw notSimulated("pulling a running guest's system disk");
  domain.live = definition;
  for (const { target } of before.disks)
    if (!after.disks.some((disk) => disk.target === target)) unplugDisk(world, guest, target);
  for (const disk of added) {
    const refused = 'internal error: unable to execute QEMU command';
    if (isImageLocked(world, host, disk.source, disk.shared))
      throw new LibvirtError(`${refused} 'device_add': Failed to get "write" lock`);
    if (disk.format === 'qcow2' && imageAt(host, disk.source)?.format !== 'qcow2')
      throw new LibvirtError(`${refused} 'blockdev-add': Image is not in qcow2 format`);
    unpackImage(world, host, disk.source, disk.format);
    plugDisk(world, guest, disk.target, diskOf(host, disk));
  }
  replugNics(site, after.nics);
  Object.assign(guest, { cpus: after.cpus, memoryMib: after.memoryMib });
}

function replugNics({ world, host, guest }: Site, wanted: Hardware['nics']): void {
  const { network } = guest;
  for (const { name } of network.nics.filter(({ mac, dummy }) => !dummy && !wanted.some((nic) => nic.mac === mac))) {
    dropRoutes(guest, name);
    delete network.activeConnections[name];
    delete network.manager?.activating[name];
    delete network.manager?.leases[name];
    network.nics = network.nics.filter((nic) => nic.name !== name);
  }
  for (const nic of wanted.filter(({ mac }) => !network.nics.some((own) => own.mac === mac))) {
    const problem = networkProblem(world, nic.network);
    if (problem) throw new LibvirtError(problem);
    let number = 0;
    while (network.nics.some(({ name }) => name === `eth${number}`)) number++;
    // NetworkManager takes up every link that appears.
    network.nics.push({ ...newNic(`eth${number}`, nic), up: network.manager !== undefined, tap: nextTap(host) });
  }
}

/** Makes a domain, or gives the one of this name and UUID another definition. Throws LibvirtError. */
export function defineDomain(world: World, host: Machine, definition: Element): Site {
  const written = textOf(definition, 'name');
  const others = domains(world);
  const name = others.find(({ libvirtName }) => libvirtName === written)?.name ?? written;
  identify(
    world,
    definition,
    others.map((other) => definitionOf(host, other)),
  );
  if (name === host.name) throw new LibvirtError(`operation failed: '${name}' is the name of the hypervisor itself`);
  if (!entryOf(world.machines, name) && others.length >= MOST_GUESTS)
    throw notSimulated(`a host with more than ${MOST_GUESTS} domains`);
  for (const nic of devicesOf(definition, 'interface')) part(nic, 'mac').attributes.address ??= randomMac(world);
  const guest = entryOf(world.machines, name) ?? {
    ...emptyMachine({ name, time: world.epoch + world.now }),
    uuid: textOf(definition, 'uuid'),
    blank: true,
  };
  setEntry(world.machines, name, guest);
  const site = { world, host, guest };
  setConfig(site, definition);
  return site;
}

/** Runs a domain from a definition that lasts until it stops. A persistent definition stays as it is. Throws LibvirtError. */
export function createDomain(
  world: World,
  host: Machine,
  definition: Element,
  start: (site: Site) => string | undefined,
): Site {
  const name = textOf(definition, 'name');
  const known = domains(world).find((each) => domainName(each) === name);
  const config = known && definitionOf(host, known, 'config');
  const path = definitionPath('domain', name);
  const stored = readFileIfThere(host, path);
  const defined = defineDomain(world, host, definition);
  if (isOn(defined.guest)) throw invalid(`domain '${name}' is already active`);

  delete defined.guest.saved;
  const problem = start(defined);
  if (problem) throw new LibvirtError(problem);

  // A start from a saved state replaces the machine.
  const site = { world, host, guest: findDomain(world, name) };
  if (config) setConfig(site, config);
  else undefineDomain(site);
  // A cluster may keep its own file there, which libvirt has never read.
  if (stored !== undefined) writeFile(host, path, stored, { time: world.epoch + world.now, mode: 0o600 });
  return site;
}

/** Throws LibvirtError. */
export function setAutostart({ world, host, guest }: Site, isEnabled: boolean): void {
  const link = `/etc/libvirt/qemu/autostart/${domainName(guest)}.xml`;
  const time = world.epoch + world.now;
  guest.autostart = isEnabled;
  onFiles(`Failed to create symlink '${link}'`, () => {
    if (peekInode(host, link, { follow: false })) removeFile(host, link, { time });
    if (!isEnabled) return;
    makeDirectory(host, parentPath(link), { time, parents: true });
    makeSymlink(host, `/etc/libvirt/qemu/${domainName(guest)}.xml`, link, { time });
  });
}

/** A domain that runs goes on as a transient one. */
export function undefineDomain(site: Site): void {
  const { world, host, guest } = site;
  domainOf(site).config = null;
  setAutostart(site, false);
  keepFile(world, host, 'domain', domainName(guest), null);
  removeIfTransient(world, guest.name);
}

/** What a domain's log says of a start that fails. QEMU has run only if the problem is its own complaint. */
export function failedStartLines({ world, host, guest }: Site, problem: string): string {
  const complaint = /process exited while connecting to monitor: (.*)/s.exec(problem)?.[1];
  const attempt = complaint ? `${startLines(world, host, guest, domainName(guest))}${complaint}\n` : '';
  return attempt + libvirtLine(world, 'shutting down, reason=failed');
}

/** Starts a domain, from its saved memory if it has one. Gives why not: a start that fails uses up a number too. */
export function tryStart({ world, host, guest }: Site, isMock = false): string | undefined {
  if (isOn(guest)) return invalid('domain is already running').message;
  const problem = isMock ? undefined : startProblem(world, host, guest);
  if (problem) {
    nextDomainId(host);
    guest.offReason = 'failed';
    appendDomainLog(world, host, domainName(guest), failedStartLines({ world, host, guest }, problem));
    return problem;
  }
  if (guest.saved) {
    const [saved, domain] = [plain(guest.saved), plain(guest.domain)];
    restoreState(world, guest, {
      ...saved,
      stateReason: 'restored',
      ...(domain && { domain: { ...domain, live: definitionOf(host, saved) } }),
    });
  } else {
    if (guest.disk) unpackImage(world, host, guest.disk.path);
    powerOn(world, guest.name);
  }
  return undefined;
}

/** QEMU gets no lock on GFS2 until a lost node is fenced, nor on NFS during the server's grace period. */
export async function awaitLocks(connection: Connection, definition: Element): Promise<void> {
  const { process } = connection;
  const disks = disksOf(definition);
  while (disks.some(({ source }) => isLockHeldBack(process.world, connection.host, source))) await process.sleep(1000);
}

/** Throws LibvirtError. */
export async function startDomain(connection: Connection, name: string): Promise<void> {
  await connection.process.sleep(700);
  if (!connection.isMock && connection.host.kind === 'hypervisor')
    connection.process.announce(startAttempt(domainName(guestNamed(connection.world, name))));
  await awaitLocks(connection, definitionOf(connection.host, guestNamed(connection.world, name)));
  const problem = onDomain(connection, name, (site) => tryStart(site, connection.isMock));
  if (problem) throw new LibvirtError(problem);
}

/** Pulls the plug. Throws LibvirtError. */
export async function destroyDomain(connection: Connection, guest: Machine): Promise<void> {
  mustRun(guest);
  const problem = await stuckDomain(connection.process, guest);
  if (problem !== null) throw new LibvirtError(problem);
  await connection.process.sleep(300);
  onDomain(connection, guest.name, ({ world }) => {
    powerOff(world, guest.name);
    removeIfTransient(world, guest.name);
  });
}

/** Stops a domain so that its next start goes on where it was. Throws LibvirtError. */
export function saveDomain(site: Site): void {
  const { guest } = site;
  mustRun(guest);
  if (!isPersistent(guest)) throw invalid('cannot do managed save for transient domain');
  guest.saved = stopWithState(site);
}

/** Stops a running domain, and returns the state from which it can go on. */
export function stopWithState({ world, host, guest }: Site): MachineState {
  const savedOs = plain(entryOf(host.qemu, guest.name)?.os);
  const state = Object.freeze({ ...stateOf(world, guest), ...(savedOs && { savedOs }) });
  guest.offReason = 'saved';
  powerOffKeepingWrites(world, guest.name);
  return state;
}
