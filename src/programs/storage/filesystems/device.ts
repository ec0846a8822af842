import { FileError, normalizePath, realPath, stat } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { changeFilesystem } from '../../../storage/cache';
import { findDevice } from '../../../storage/devices';
import { mirrorMarkOf, wipeMirrorMark } from '../../../storage/drbd/signature';
import { blankFilesystem } from '../../../storage/filesystem';
import { writeContent } from '../../../storage/io';
import { type Mount, mountOf, mountsOf, mountTable } from '../../../storage/mounts';
import type { ContentOf, Signature } from '../../../world/medium';
import { refuse } from '../../kit/errors';
import type { RawDevice } from '../storage-utils/raw-device';

export const MIB = 2 ** 20;

export type Found = ContentOf<'filesystem'>;
export type Layout = Pick<Found, 'size' | 'space' | 'superblock'>;

export const timeOf = ({ world }: Process): number => world.epoch + world.now;

/** The file system on a device, if its type begins so. */
export function filesystemOn(disk: RawDevice, type: string): Found | undefined {
  const content = disk.content();
  return content?.kind === 'filesystem' && content.signature.type.startsWith(type) ? content : undefined;
}

/** What would be lost, in the words of mkfs.xfs and mkfs.gfs2. */
export function occupant(disk: RawDevice): string | undefined {
  const [content, signature] = [disk.content(), disk.visibleSignature];
  if (signature) return `an existing filesystem (${signature.type})`;
  return content?.kind === 'partitions' ? `a partition table (${content.scheme})` : undefined;
}

/** An empty label is none. */
export function labelled({ label: _, ...signature }: Signature, label = ''): Signature {
  return label === '' ? signature : { ...signature, label };
}

/** These two give what `strerror` says where they fail. */
export function format(disk: RawDevice, layout: Parameters<typeof blankFilesystem>[0]): Promise<string | undefined> {
  return disk.change((place) => {
    const failure = writeContent(place, blankFilesystem(layout, timeOf(disk.process)));
    // mkfs clears the end of its space too.
    if (!failure && layout.size > (mirrorMarkOf(place)?.start ?? 0)) wipeMirrorMark(place);
    return failure;
  });
}

export function alter(disk: RawDevice, change: Parameters<typeof changeFilesystem>[1]): Promise<string | undefined> {
  return disk.change((place) => changeFilesystem(place, change));
}

export const isReadOnly = ({ options }: Mount): boolean => options.split(',').includes('ro');

/** The mount of a type that a path names, as its directory or its device. Refuses where there is no such path. */
export function mountNamed(
  process: Process,
  path: string,
  type: string,
  complaint: (reason: string) => string,
  status = 1,
): Mount | undefined {
  const { machine, cwd } = process;
  let real: string;
  try {
    real = realPath(machine, normalizePath(path, cwd));
    stat(machine, real);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    refuse(complaint(error.text), status);
  }
  const device = findDevice(machine, real);
  const mount = device ? mountsOf(machine, device)[0] : mountOf(mountTable(machine), real);
  return mount?.type === type && (device || mount.target === real) ? mount : undefined;
}
