/** Machines with disks and no operating system, which are cheap enough for each row of a table test. */

import { type EventHandlers, takeEvent } from '../kernel/events';
import { Kernel } from '../kernel/kernel';
import { entryOf } from '../kernel/records';
import { makeDirectory, peekInode, readFileIfThere, writeFile } from '../machine/files';
import { emptyMachine } from '../machine/image';
import { resolveHardLink } from '../machine/walk';
import { testNic, testWorld } from '../network/testworld';
import type { Directory, FileTree } from '../world/file';
import type { Filesystem, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { handlers as cacheHandlers, flusher, syncAll } from './cache';
import { plugDisk } from './disks';
import { blankFilesystem, xfsSpace } from './filesystem';
import { type Place, placeOf, readContent, registerBlockDrivers, writeContent } from './io';
import type { Host } from './lvm/metadata';
import { type MountRequest, mountTree } from './mount';
import { multipath } from './multipath';

export const MIB = 2 ** 20;
export const DISK_SIZE = 64 * MIB;

function bareMachine(name: string): Machine {
  const machine = emptyMachine({ name, hostname: name, time: 0 });
  machine.power = 'running';
  for (const path of ['/dev', '/proc', '/sys', '/mnt', '/srv']) makeDirectory(machine, path, { time: 0 });
  return machine;
}

/** Three nodes at 192.168.90.11 to .13 and their hypervisor. Tests change the world directly. */
export function bareNodes() {
  const world = testWorld({ ...bareMachine('host'), kind: 'hypervisor' });
  const node = (number: number): Host => {
    const machine = bareMachine(`node${number}`);
    machine.network.nics = [testNic('eth1', 'internal', `52:54:00:00:00:0${number}`, `192.168.90.1${number}`)];
    world.machines = { ...world.machines, [machine.name]: machine };
    return { world, machine };
  };
  return { world, node1: node(1), node2: node(2), node3: node(3) };
}

export function putFile({ machine }: Pick<Host, 'machine'>, path: string, text = '') {
  return writeFile(machine, path, text, { time: 0, makeParents: true });
}

/** Disks with the same image share their contents. */
export function addDisk({ world, machine }: Host, name: string, image = name): Place {
  const hypervisor = world.machines.host as Machine;
  const source = `/srv/${image}`;
  if (!peekInode(hypervisor, source)) putFile({ machine: hypervisor }, source);

  plugDisk(world, machine, name, { size: DISK_SIZE, source });
  return placeOf(world, machine, name) as Place;
}

export type DiskFault = 'blocked' | 'EIO' | 'EROFS';

/** Makes a disk hang, fail or refuse writes, as its machine sees it. Returns the function that repairs it. */
export function breakDisk({ device }: Place, fault: DiskFault): () => void {
  const { backing } = device;
  const patience = fault === 'blocked' ? null : 0;
  registerBlockDrivers({ multipath });
  if (fault === 'EROFS') device.readOnly = true;
  else Object.assign(device, { backing: { driver: 'multipath', wwid: '', grouped: false, failed: [], patience } });

  return () => {
    delete device.readOnly;
    Object.assign(device, { backing });
  };
}

export const writeText = (place: Place | undefined, text: string, offset = 0) =>
  writeContent(place, { kind: 'bytes', text }, offset);
export const readText = (place: Place | undefined, offset = 0) => readContent(place, 'bytes', offset)?.text;

export function formatDisk(place: Place, type = 'xfs', fields: Partial<Filesystem> = {}): void {
  const { name, size } = place.device;
  const layout = { signature: { type, uuid: name }, size, space: xfsSpace(size), superblock: {} };
  writeContent(place, { ...blankFilesystem(layout, 0), ...fields });
}

/** Returns `mounted`, `blocked` or the error message. */
export function mountDisk({ world, machine, device }: Place, request: Partial<MountRequest> = {}): string {
  const outcome = mountTree(world, machine, {
    source: `/dev/${device.name}`,
    target: '/mnt',
    type: null,
    options: [],
    ...request,
  });
  return typeof outcome === 'object' ? outcome.message : (outcome ?? 'mounted');
}

/** Lets time pass without a kernel. Events that have no handler are dropped. */
export function passTime(world: World, handlers: EventHandlers, ms: number): void {
  const until = world.now + ms;
  for (let [event] = world.queue; event && event.time <= until; [event] = world.queue) {
    takeEvent(world);
    world.now = event.time;
    entryOf(handlers, event.type)?.(world, event.payload as never, event);
  }
  world.now = until;
}

export function cutLink(world: World, from: string, to: string): void {
  world.faults = [
    ...world.faults,
    { id: from + to, network: null, from, to, verdict: 'drop', delayMs: 0, bothWays: true },
  ];
}

type Node = 'node1' | 'node2';

/** Two nodes that have mounted the same disk, in a kernel that writes their caches back. */
export function sharedMount(type = 'xfs', options: string[] = [], flags: Partial<Volume> = {}) {
  const { world, node1, node2 } = bareNodes();
  const [first, second] = [addDisk(node1, 'vdb'), addDisk(node2, 'vdb')];
  formatDisk(first, type);
  for (const disk of [first, second]) {
    mountDisk(disk, { options });
    Object.assign(disk.machine.volumes?.vdb ?? {}, flags);
  }

  const kernel = new Kernel({ ...world, queue: [] }, cacheHandlers, [flusher]);
  const diskIn = (state: World, node: Node) => placeOf(state, state.machines[node] as Machine, 'vdb') as Place;
  const on = <Result>(node: Node, act: (disk: Place) => Result) => kernel.transact((draft) => act(diskIn(draft, node)));
  const stored = () => readContent(diskIn(kernel.world, 'node2'), 'filesystem') as Filesystem;
  return {
    kernel,
    on,
    stored,
    write: (node: Node, name: string) => on(node, (disk) => void putFile(disk, `/mnt/${name}`, name)),
    read: (node: Node, name: string) => readFileIfThere(diskIn(kernel.world, node).machine, `/mnt/${name}`),
    sync: (node: Node) => on(node, (disk) => syncAll(disk.world, disk.machine)),
    failure: (node: Node) => kernel.world.machines[node]?.volumes?.vdb?.failure,
    storedNames: () => Object.keys(stored().tree.root.entries).filter((name) => name !== 'lost+found'),
    /** The content of each file on the disk, by its path. */
    storedFiles: () => Object.fromEntries(filesIn(stored().tree, stored().tree.root)),
  };
}

function filesIn(tree: FileTree, { entries }: Directory, prefix = ''): [string, string][] {
  return Object.entries(entries).flatMap(([name, entry]): [string, string][] => {
    const inode = resolveHardLink(tree, entry);
    if (inode.kind === 'directory') return filesIn(tree, inode, `${prefix}${name}/`);
    return inode.kind === 'file' ? [[prefix + name, inode.content]] : [];
  });
}
