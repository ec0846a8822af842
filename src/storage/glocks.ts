/**
 * GFS2's locks on files and directories. A node keeps a glock until another node asks for it, and needs the DLM only for
 * those that it doesn't hold.
 */
import { plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import { parentPath } from '../machine/files';
import { setUnsynced } from '../machine/unsynced';
import { pathInVolume, walk } from '../machine/walk';
import { reach } from '../network/reach';
import type { DlmLock, Lockspace } from '../world/dlm';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { writeBackUnderLocks } from './cache';
import type { Site } from './drivers';
import { copiesOf, hasUndetectedFailure, isStopped, lockspaceOn } from './lockspaces';

/** A node gives up its oldest glocks beyond this, as a kernel does when memory is short. */
const GLOCKS_MAX = 1000;

/**
 * - `read`: the file or directory itself. `list`: also its entries. `scan`: everything below it.
 * - `change`: a file that exists. `create`: a name that doesn't. `write`: either, or a new name in a directory.
 * - `rename` and `remove`: a name that exists.
 */
export type FileUse = 'read' | 'list' | 'scan' | 'change' | 'create' | 'write' | 'rename' | 'remove';

type Glock = readonly [path: string, mode: DlmLock['mode']];

/** What a call lacks on a cluster file system. */
export interface GlockRequest {
  readonly device: string;
  readonly glocks: readonly Glock[];
  /** It makes or frees an inode, which always takes new locks. */
  readonly allocates: boolean;
}

const DEPTHS: Partial<Record<FileUse, number>> = { list: 1, scan: Number.POSITIVE_INFINITY };

/** The path of a volume's top directory is empty, as `pathInVolume` gives it. */
const directoryOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
const directoriesAbove = (path: string): string[] =>
  path === '' ? [] : [...directoriesAbove(directoryOf(path)), directoryOf(path)];

function pathsFrom(path: string, inode: Inode, depth: number): string[] {
  const entries = inode.kind === 'directory' && depth > 0 ? Object.entries(inode.entries) : [];
  return [path, ...entries.flatMap(([name, entry]) => pathsFrom(`${path}/${name}`, entry, depth - 1))];
}

const heldIn = (space: Lockspace | undefined) => plain(space?.filesystem)?.glocks ?? {};

function holds(space: Lockspace | undefined, [path, mode]: Glock): boolean {
  const held = entryOf(heldIn(space), path);
  return held === 'ex' || held === mode;
}

/** Undefined if the path is on no cluster file system, or the node holds all that it takes. An open file needs no lookup. */
export function glockRequest(machine: Machine, path: string, use: FileUse, isOpen = false): GlockRequest | undefined {
  const at = walk(machine, path, { look: true });
  if (at === 'ENOENT' && path !== '')
    return glockRequest(machine, parentPath(path.replace(/\/+$/, '')), use === 'create' ? 'write' : 'read');
  if (typeof at === 'string') return undefined;

  const { inode, on } = at;
  const device = on.graft?.volume;
  if (!device || !on.volume?.coherent || on.volume.failure) return undefined;

  const own = pathInVolume(at);
  const isAdded = !inode && (use === 'create' || use === 'write');
  const isUnlinked = !!inode && (use === 'rename' || use === 'remove');
  const isChanged = isUnlinked || use === 'change' || use === 'write';

  const wanted = new Map<string, DlmLock['mode']>((isOpen ? [] : directoriesAbove(own)).map((each) => [each, 'sh']));
  if (isAdded || isUnlinked) wanted.set(directoryOf(own), 'ex');
  for (const each of inode ? pathsFrom(own, inode, DEPTHS[use] ?? 0) : []) wanted.set(each, isChanged ? 'ex' : 'sh');

  const space = lockspaceOn(machine, device);
  const glocks = [...wanted].filter((glock) => !holds(space, glock));
  const allocates = isAdded || (use === 'remove' && isUnlinked) || (use === 'write' && inode?.kind === 'directory');

  return glocks.length > 0 || allocates ? { device, glocks, allocates } : undefined;
}

const otherMounts = (world: World, machine: Machine, { name }: Lockspace) =>
  copiesOf(world, machine, name).filter((copy) => copy.machine.name !== machine.name);

function conflicts(space: Lockspace, [path, mode]: Glock): boolean {
  const held = entryOf(heldIn(space), path);
  return held === 'ex' || (held === 'sh' && mode === 'ex');
}

function answers(world: World, asking: Machine, { power, corosync }: Machine): boolean {
  const addresses = Object.values(corosync?.localAddresses ?? {});
  return power !== 'paused' && addresses.some((address) => reach(world, asking.name, address).kind === 'connected');
}

/** Whether a request must wait: for the DLM's recovery, or for a holder whose failure hasn't been noticed yet. */
export function mustWait(world: World, machine: Machine, { device, glocks }: GlockRequest): boolean {
  const space = lockspaceOn(machine, device);
  if (!space) return false;
  if (isStopped(machine, space) || hasUndetectedFailure(world, machine)) return true;

  return otherMounts(world, machine, space).some(
    (other) => glocks.some((glock) => conflicts(other.space, glock)) && !answers(world, machine, other.machine),
  );
}

/** Gives a node glocks. One that held any of them for writing first flushes its journal, and with it all its data. */
export function takeGlocks({ world, machine, device }: Site, glocks: readonly Glock[]): void {
  const space = lockspaceOn(machine, device);
  const lacking = glocks.filter((glock) => !holds(space, glock));
  if (!space?.filesystem || lacking.length === 0) return;

  for (const other of otherMounts(world, machine, space)) {
    const { filesystem } = other.space;
    const asked = lacking.filter((glock) => conflicts(other.space, glock));
    if (!filesystem || asked.length === 0) continue;

    const held = { ...heldIn(other.space) };
    const volume = entryOf(other.machine.volumes, filesystem.device);
    if (volume && asked.some(([path]) => entryOf(held, path) === 'ex')) setUnsynced(other.machine, volume.id);

    for (const [path, mode] of asked) {
      if (mode === 'sh') setEntry(held, path, 'sh');
      else delete held[path];
    }
    filesystem.glocks = held;
  }

  space.filesystem.glocks = Object.fromEntries([...Object.entries(heldIn(space)), ...lacking].slice(-GLOCKS_MAX));
}

/** A process has changed these paths of a volume. While the DLM waits, only what it held goes to the disk. */
export function noteClusterChanges(site: Site, paths: readonly string[]): void {
  const { machine, device } = site;
  const glocks = paths.map((path): Glock => [path, 'ex']);

  if (!entryOf(machine.volumes, device)?.waiting) takeGlocks(site, glocks);
  else if (glocks.every((glock) => holds(lockspaceOn(machine, device), glock))) writeBackUnderLocks(site);
}
