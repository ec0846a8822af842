import { imagesOf } from '../../../../machine/domain';
import { baseName, exists } from '../../../../machine/files';
import { findDevice } from '../../../../storage/devices';
import type { Element } from '../../../../world/xml';
import { absolute } from '../../../system/coreutils/common';
import { domains } from '../domains';
import { contentsOf, freeName, IMAGES, imageAt, type writeImage } from '../images';
import type { Connection } from '../libvirt/connection';
import { diskElement, targetOf } from '../libvirt/devices';
import { LibvirtError } from '../libvirt/errors';
import { poolPath } from '../libvirt/pool';
import { isYes, subOptions } from './tool';

/** A `--disk`, with the image that has to be made for it. */
export interface PlannedDisk {
  readonly device: Element;
  readonly path: string;
  readonly fresh?: Parameters<typeof writeImage>[3];
}

/** Throws LibvirtError. */
export function planDisk(
  { process, world, host }: Connection,
  guest: string,
  text: string,
  earlier: readonly PlannedDisk[],
  checksUse: boolean,
): PlannedDisk {
  const asked = subOptions(
    'disk',
    text,
    'path',
    'pool',
    'vol',
    'size',
    'format',
    'bus',
    'target',
    'device',
    'cache',
    'io',
    'sparse',
    'discard',
    'shareable',
    'perms',
    'serial',
    'backing_store',
    'backing_format',
  );
  const wrong = (reason: string) => new LibvirtError(`Error: --disk ${text}: ${reason}`);
  const [poolName = asked.pool ?? 'default', volume] = asked.vol?.split('/') ?? [];
  const pool = host.pools?.find(({ name }) => name === poolName);
  if (!pool && poolName !== 'default')
    throw wrong(`Storage pool not found: no storage pool with matching name '${poolName}'`);
  const [folder, ending] = [pool ? poolPath(pool) : IMAGES, asked.format === 'raw' ? '.img' : '.qcow2'];
  const isTaken = (stem: string) =>
    exists(host, stem + ending) || earlier.some((other) => other.path === stem + ending);
  const path = asked.path
    ? absolute(process, asked.path)
    : volume
      ? `${folder}/${volume}`
      : freeName(`${folder}/${guest}`, isTaken) + ending;
  const image = imageAt(host, path);
  const format = asked.format ?? image?.format ?? 'qcow2';
  const isShared = isYes(asked.shareable) || asked.perms === 'sh';
  const users = domains(world).filter((other) =>
    imagesOf(other).some(({ source, shared }) => source === path && !(shared && isShared)),
  );
  if (checksUse && users.length > 0)
    throw new LibvirtError(
      `Disk ${path} is already in use by other guests [${users.map(({ name }) => `'${name}'`).join(', ')}]. (Use --check path_in_use=off or --check all=off to override)`,
    );
  const bus = asked.bus ?? (asked.device === 'cdrom' ? 'sata' : 'virtio');
  const names = [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => `${bus === 'virtio' ? 'vd' : 'sd'}${letter}`);
  const target = asked.target ?? names.find((name) => !earlier.some((other) => targetOf(other.device) === name));
  const device = diskElement({
    ...(findDevice(host, path) && { type: 'block', cache: 'none', io: 'native' }),
    ...asked,
    source: path,
    target,
    bus,
    format,
    mode: isShared ? 'shareable' : asked.perms === 'ro' ? 'readonly' : undefined,
  });
  if (image) return { device, path };
  if (asked.size === undefined) throw wrong(`Size must be specified for non existent volume '${baseName(path)}'`);
  if (!/^\d{0,6}\.?\d{1,6}$/.test(asked.size))
    throw wrong(`Improper value for 'size': could not convert string to float: '${asked.size}'`);
  const below = asked.backing_store && absolute(process, asked.backing_store);
  const inherited = below && {
    ...contentsOf(world, host, below),
    backing: { path: below, format: imageAt(host, below)?.format ?? 'raw' },
  };
  return {
    device,
    path,
    fresh: {
      ...inherited,
      format: format === 'raw' ? format : 'qcow2',
      capacity: Math.ceil(Number(asked.size) * 2 ** 21) * 512,
    },
  };
}
