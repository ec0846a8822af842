import { schedule } from '../../../../kernel/events';
import { entryOf } from '../../../../kernel/records';
import { isLocked, startProblem } from '../../../../machine/domain';
import { exists } from '../../../../machine/files';
import { pause, powerOffKeepingWrites } from '../../../../machine/power';
import { revertSnapshot, takeSnapshot } from '../../../../machine/snapshots';
import { loadSystem, markSystemHeld, releaseSystem } from '../../../../machine/system';
import type { Machine, MachineSnapshot } from '../../../../world/machine';
import { isOn } from '../domains';
import { contentsOf, imageAt, unpackImage, writeImage } from '../images';
import type { Connection } from './connection';
import { part } from './definition';
import { devicesOf, disksOf, targetOf } from './devices';
import { domainOf, guestNamed, isPersistent, onDomain, type Site, setConfig, startDomain } from './domain';
import { definitionOf } from './domain-xml';
import { invalid, LibvirtError, notSimulated, onFiles } from './errors';

/** Reading a guest's memory back in. Its cluster misses it meanwhile, and so doesn't take it for the member that it was. */
const LOAD_MS = 12_000;

export interface SnapshotRequest {
  readonly name: string;
  readonly description: string;
  /** The disks go on in new files on top of the present ones. */
  readonly diskOnly?: boolean;
}

export function findSnapshot(guest: Machine, name: string): MachineSnapshot {
  const found = guest.snapshots.find((entry) => entry.name === name);
  if (!found) throw new LibvirtError(`Domain snapshot not found: no domain snapshot with matching name '${name}'`);
  return found;
}

export function descendantsOf(guest: Machine, name: string): MachineSnapshot[] {
  return guest.snapshots
    .filter(({ parent }) => parent === name)
    .flatMap((child) => [child, ...descendantsOf(guest, child.name)]);
}

/** Throws LibvirtError. */
export async function createSnapshot(
  connection: Connection,
  domain: string,
  { name, description, diskOnly }: SnapshotRequest,
): Promise<void> {
  if (name.includes('/')) throw new LibvirtError(`invalid snapshot name '${name}': name can't contain '/'`);
  if (connection.host.kind === 'guest') throw notSimulated('a snapshot of a guest on a node');
  await connection.process.sleep(isOn(guestNamed(connection.world, domain)) ? 1800 : 300);
  onDomain(connection, domain, (site) => {
    const { world, host, guest } = site;
    if (guest.snapshots.some((entry) => entry.name === name))
      throw new LibvirtError(`operation failed: domain moment ${name} already exists`);
    const own = disksOf(definitionOf(host, guest)).filter(({ shared }) => !shared);
    const raw = !diskOnly && own.find(({ format }) => format === 'raw');
    if (raw)
      throw new LibvirtError(
        `unsupported configuration: internal snapshot for disk ${raw.target} unsupported for storage type raw`,
      );
    if (!isOn(guest) && guest.disk && !connection.isMock) {
      if (isLocked(world, guest.disk.path))
        throw new LibvirtError('internal error: qemu-img: Failed to get "write" lock');
      unpackImage(world, host, guest.disk.path);
      loadSystem(world, host, guest);
    }
    const snapshot = takeSnapshot(world, guest, name, description);
    if (!diskOnly) return;
    snapshot.external = true;
    for (const { source, target, format } of own) {
      const overlay = `${source.replace(/\.[^./]*$/, '')}.${name}`;
      if (exists(host, overlay))
        throw new LibvirtError(
          `unsupported configuration: external snapshot file for disk ${target} already exists and is not a block device: ${overlay}`,
        );
      const contents = contentsOf(world, host, source);
      onFiles(`failed to create image file '${overlay}'`, () =>
        writeImage(world, host, overlay, { ...contents, format: 'qcow2', backing: { path: source, format } }),
      );
      pivot(site, target, source, overlay);
    }
  });
}

/** Has a disk go on in another file with the same contents, without its guest noticing. */
export function pivot(site: Site, target: string, from: string, to: string): void {
  const { world, host, guest } = site;
  const moved = (which: 'live' | 'config') => {
    const definition = definitionOf(host, guest, which);
    for (const disk of devicesOf(definition, 'disk').filter((each) => targetOf(each) === target)) {
      part(disk, 'source').attributes.file = to;
      part(disk, 'driver').attributes.type = imageAt(host, to)?.format ?? 'raw';
    }
    return definition;
  };
  if (isPersistent(guest)) setConfig(site, moved('config'));
  if (isOn(guest)) domainOf(site).live = moved('live');
  for (const { backing } of Object.values(guest.devices ?? {}))
    if (backing.driver === 'file' && backing.machine === host.name && backing.path === from) backing.path = to;
  const disk = entryOf(guest.disks, target);
  if (disk) disk.source = to;
  if (guest.disk?.target !== target) return;
  releaseSystem(world, host, guest);
  guest.disk = { target, path: to };
  markSystemHeld(host, guest);
}

/** Goes back to a snapshot; then the guest is as it was, unless another state is asked for. Throws LibvirtError. */
export async function revertTo(
  connection: Connection,
  domain: string,
  snapshot: MachineSnapshot,
  wanted?: 'running' | 'paused',
): Promise<void> {
  if (snapshot.external)
    throw new LibvirtError('unsupported configuration: revert to external snapshot not supported yet');
  await connection.process.sleep(300);
  const wasOff = snapshot.state.power === 'off';
  onDomain(connection, domain, ({ world, host, guest }) => {
    if (wasOff && !isPersistent(guest)) throw invalid("transient domain can't revert to an inactive snapshot");
    // This restarts QEMU, which needs memory and networks as at any start.
    powerOffKeepingWrites(world, guest.name);
    const problem = !wasOff && !connection.isMock && startProblem(world, host, snapshot.state);
    if (problem) throw new LibvirtError(problem);
    revertSnapshot(world, guest, snapshot);
  });
  if (wasOff && wanted) await startDomain(connection, domain);
  const staysPaused = (wanted ?? snapshot.state.power) === 'paused';
  const loads = !wasOff && !staysPaused && !connection.isMock;
  connection.transact((world) => {
    if (staysPaused || loads) pause(world, domain);
    if (loads) schedule(world, LOAD_MS, 'machine.loaded', { machine: domain }, { machine: domain });
  });
  if (loads) await connection.process.sleep(LOAD_MS);
}
