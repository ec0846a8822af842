/** What each copy holds now, read from the world's disks and page caches. */
import { isUp } from '../../faults/watchers/watcher';
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import type { Postmaster } from '../../servers/postgresql/postmaster';
import { serversOn } from '../../servers/sql/server';
import { hasClashed, withDiskData } from '../../storage/two-writers';
import type { Directory } from '../../world/file';
import type { Filesystem } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { AnyPlace, DataCopy, OrderLedger } from '../../world/orders';
import type { World } from '../../world/world';
import { type Contents, contentsOf, EMPTY, inodeAt } from './contents';
import { openDisk } from './copies';

export interface Holding {
  readonly copy: DataCopy;
  /** Known for most unreadable copies too, which is how a loss is noticed when it happens. */
  readonly written: Contents | undefined;
  readonly unreadable: 'off' | 'syncing' | 'damaged' | 'missing' | undefined;
  readonly damage: Filesystem['damage'];
  /** One machine has written over another's data. The disk may look healthy. */
  readonly isOverwritten: boolean;
  /** DRBD has been told to replace it, or is doing so. */
  readonly isDiscarding: boolean;
  readonly caches: readonly Cache[];
}

/** A copy as one machine that has mounted it sees it. */
interface Cache {
  readonly machine: string;
  readonly contents: Contents;
  /** What a write-back would leave on the disk. Data that another writer has overwritten is not written again. */
  readonly savable: Contents;
  /** It has seen all that is on the disk, so what it lacks was deleted. */
  readonly isCurrent: boolean;
  /** An error has made the mount read-only, so what it lacks will not leave the disk. */
  readonly isReadOnly: boolean;
}

const savableRoots = weakMemoize((filesystem: Filesystem) =>
  weakMemoizeBy((root: Directory, id: number) => withDiskData(filesystem, id, { root }).root, String),
);

function cachesOf(machine: Machine, place: AnyPlace, path: string, filesystem: Filesystem): Cache[] {
  const contentsBelow = (root: Directory) => contentsOf(place, inodeAt(root, path), waitingOn(machine, place)) ?? EMPTY;

  return Object.values(machine.volumes ?? {})
    .filter(({ disk, failure }) => disk?.uuid === filesystem.signature.uuid && failure !== 'EIO')
    .map(({ id, root, disk, failure }) => ({
      machine: machine.name,
      contents: contentsBelow(root),
      savable: contentsBelow(hasClashed(filesystem, id) ? savableRoots(filesystem)(root, id) : root),
      isCurrent: disk?.generation === filesystem.generation && !filesystem.contention?.overwritten,
      isReadOnly: failure === 'EROFS',
    }));
}

const waitingOn = (machine: Machine | undefined, { kind }: AnyPlace) =>
  machine && kind === 'postgres' ? serversOn<Postmaster>(machine, kind).flatMap(({ waiting = [] }) => waiting) : [];

function holdingOf(world: World, place: AnyPlace, copy: DataCopy): Holding {
  const isDead = copy.disk?.kind === 'image' && world.deadDisks?.includes(copy.disk.path);
  const disk = copy.disk && !isDead ? openDisk(world, copy.disk) : undefined;
  const owner = (copy.kind === 'shared' && disk?.machine) || entryOf(world.machines, copy.machine);
  const content = disk?.extents.find(({ offset }) => offset === copy.offset)?.content;
  const filesystem = content?.kind === 'filesystem' ? content : undefined;

  const isThere = copy.disk ? disk : owner;
  const root = copy.disk ? filesystem?.tree.root : owner?.root;
  const written = isThere && contentsOf(place, inodeAt(root, copy.path), waitingOn(owner, place));

  const mirror = entryOf(owner?.drbd, copy.resource ?? '');
  const isInconsistent = mirror?.disk?.meta.state === 'Inconsistent';
  const users = Object.values(world.machines).filter(
    (each) => isUp(each) && (copy.kind === 'shared' || each === owner),
  );

  const obstacle = (): Holding['unreadable'] => {
    if (isDead) return 'damaged';
    if (owner && !isUp(owner)) return 'off';
    if (!owner || !isThere) return 'missing';
    if (isInconsistent) return 'syncing';
    return filesystem?.damage || !written ? 'damaged' : undefined;
  };

  return {
    copy,
    written,
    unreadable: obstacle(),
    damage: filesystem?.damage,
    isOverwritten: (filesystem?.damage ?? filesystem?.contention?.overwritten) !== undefined,
    isDiscarding: isInconsistent || mirror?.link?.discardsData === true,
    caches: filesystem ? users.flatMap((machine) => cachesOf(machine, place, copy.path, filesystem)) : [],
  };
}

const partsOf = (holdings: readonly Holding[]): unknown[] =>
  holdings.flatMap(({ caches, ...fields }) => [fields, ...caches].flatMap(Object.values));

function areSame(before: readonly Holding[], after: readonly Holding[]): boolean {
  const old = partsOf(before);
  const parts = partsOf(after);
  return old.length === parts.length && parts.every((part, at) => part === old[at]);
}

type Reading = Pick<World, 'machines' | 'deadDisks'> & { readonly holdings: readonly Holding[] };

const latest = new WeakMap<OrderLedger['copies'], Reading>();

/** Gives the same list as last time if nothing in it has changed, so that callers can skip their work. */
export function holdingsOf(
  world: World,
  { place, copies }: Pick<OrderLedger<AnyPlace>, 'place' | 'copies'>,
): readonly Holding[] {
  const last = latest.get(copies);
  if (last?.machines === world.machines && last.deadDisks === world.deadDisks) return last.holdings;

  const read = copies.map((copy) => holdingOf(world, place, copy));
  const holdings = last && areSame(last.holdings, read) ? last.holdings : read;
  latest.set(copies, { machines: world.machines, deadDisks: world.deadDisks, holdings });
  return holdings;
}

export const isOnEveryCopy = (holdings: readonly Holding[], id: string): boolean =>
  holdings.length > 0 && holdings.every(({ written, unreadable }) => !unreadable && written?.has(id));

export const cacheWith = (holdings: readonly Holding[], id: string): Cache | undefined =>
  holdings.flatMap(({ caches }) => caches).find(({ contents }) => contents.has(id));

export const isSavable = (holdings: readonly Holding[], id: string): boolean =>
  holdings.some(({ caches }) => caches.some(({ savable }) => savable.has(id)));

export const isAnywhere = (holdings: readonly Holding[], id: string): boolean =>
  holdings.some(({ written }) => written?.has(id)) || cacheWith(holdings, id) !== undefined;
