import { plain } from '../../../../kernel/plain';
import { baseName, listDirectory, normalizePath, parentPath, peekInode } from '../../../../machine/files';
import type { Pool } from '../../../../world/libvirt';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { element, textElement } from '../../../../xml/new';
import { childNamed, copyElement } from '../../../../xml/walk';
import { uuidFrom } from '../domains';
import { IMAGES } from '../images';
import { identify, keepFile, part, textOf } from './definition';
import { badValue } from './devices';
import { invalid, LibvirtError, notSimulated, onFiles } from './errors';

export function newPool(name: string, path: string | undefined, type = 'dir'): Element {
  return element('pool', { type }, [
    textElement('name', name),
    ...(path ? [element('target', {}, [textElement('path', path)])] : []),
  ]);
}

export function poolDefinition(pool: Pool, which: 'live' | 'config' = 'live'): Element {
  return copyElement(plain(pool[which] ?? pool.config ?? pool.live) as Element);
}

const pathIn = (root: Element) => textOf(childNamed(root, 'target'), 'path');

export const poolPath = (pool: Pool): string => normalizePath(pathIn(poolDefinition(pool)));

/** Makes a pool, or sets what the one of this name and UUID is started from. Throws LibvirtError. */
export function definePool(world: World, host: Machine, root: Element): Pool {
  const [name, path, type = ''] = [textOf(root, 'name'), pathIn(root), root.attributes.type];
  if (/^(fs|netfs|logical|disk|iscsi|iscsi-direct|scsi|mpath|rbd|gluster|zfs)$/.test(type))
    throw notSimulated(`a pool of type '${type}'`);
  if (type !== 'dir') throw badValue('type', 'pool', type);
  if (path === '') throw new LibvirtError('XML error: missing storage pool target path');
  host.pools ??= [];
  identify(
    world,
    root,
    host.pools.map((other) => poolDefinition(other)),
  );
  const twin = host.pools.find((other) => other.name !== name && poolPath(other) === normalizePath(path));
  if (twin) throw new LibvirtError(`operation failed: Storage source conflict with pool: '${twin.name}'`);
  const pool = host.pools.find((other) => other.name === name) ?? {
    name,
    config: root,
    active: false,
    autostart: false,
  };
  if (!host.pools.some((other) => other.name === name)) host.pools.push(pool);
  if (pool.active) pool.live = poolDefinition(pool);
  pool.config = root;
  keepFile(world, host, 'pool', name, root);
  return pool;
}

export function startPool(host: Machine, pool: Pool): void {
  if (pool.active) throw invalid(`storage pool '${pool.name}' is already active`);
  pool.active = true;
  refreshPool(host, pool);
}

/** Throws LibvirtError. */
export function refreshPool(host: Machine, pool: Pool): void {
  delete pool.volumes;
  pool.volumes = volumesOf(host, pool).map(baseName);
}

const isKnown = ({ volumes }: Pool, name: string) => volumes?.includes(name) ?? true;

/** Tells the pool of a directory about a file that libvirt itself has made there. */
export function addVolume(host: Machine, path: string): void {
  const pool = host.pools?.find((each) => poolPath(each) === parentPath(path));
  if (pool && !isKnown(pool, baseName(path))) pool.volumes?.push(baseName(path));
}

/** Paths of the images in a pool. Throws LibvirtError. */
export function volumesOf(host: Machine, pool: Pool): string[] {
  if (!pool.active) throw invalid(`storage pool '${pool.name}' is not active`);
  const folder = poolPath(pool);
  const names = onFiles(`cannot open directory '${folder}'`, () => listDirectory(host, folder));
  return names
    .filter((name) => isKnown(pool, name))
    .toSorted()
    .map((name) => normalizePath(name, folder))
    .filter((path) => peekInode(host, path)?.kind === 'file');
}

/** The active pool that has a file. */
export function poolWith(host: Machine, path: string): Pool | undefined {
  return host.pools?.find(
    (pool) =>
      pool.active &&
      poolPath(pool) === parentPath(path) &&
      isKnown(pool, baseName(path)) &&
      peekInode(host, path)?.kind === 'file',
  );
}

/** virt-install makes a pool of each directory that it takes an image from. */
export function ensurePool(world: World, host: Machine, folder: string): void {
  const name = folder === IMAGES ? 'default' : baseName(folder).replace('/', 'dirpool');
  const known = host.pools?.find((pool) => poolPath(pool) === folder);
  if (known?.active) refreshPool(host, known);
  if (known || host.pools?.some((pool) => pool.name === name)) return;
  const root = newPool(name, folder);
  part(root, 'uuid').text = uuidFrom(folder, 'b');
  startPool(host, Object.assign(definePool(world, host, root), { autostart: true }));
}
