import { traceRefused } from '../kernel/trace';
import type { FileErrorCode } from '../machine/files';
import { kernelLog } from '../machine/log';
import { loadModule } from '../machine/modules';
import { DIRTY_MS, XFS_DIRTY_MS } from '../machine/unsynced';
import type { Filesystem, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/**
 * A machine and the name of one of its block devices, which may have been removed. The world and machine are mutable
 * drafts.
 */
export interface Site {
  readonly world: World;
  readonly machine: Machine;
  readonly device: string;
}

/** The behaviour specific to one file system type: its mount options, locking and kernel messages. */
export interface FilesystemDriver {
  /** Matches each mount option that is specific to this type. */
  readonly options?: RegExp;
  /** Ms after which a mount's changes are safe without a sync, if that is later than usual. */
  readonly dirtyMs?: number;
  /** Ms after which new names reach the disk by themselves, if that is sooner than their data does. */
  readonly commitMs?: number;
  /** Whether a file's data is flushed when it is renamed over another file. */
  readonly flushesOnRename?: boolean;
  /** Whether a sync leaves changed directories in the log, to be written in place later. */
  readonly defersDirectories?: boolean;
  /** Whether two kernels that start from the same state put their new files into different blocks. */
  readonly scattersFiles?: boolean;
  /** Whether inodes are in a fixed table with bitmaps. Otherwise allocation groups make them as they are needed. */
  readonly hasInodeTable?: boolean;
  /**
   * Called before a device is first mounted on a machine, with the options specific to this file system type. Returns
   * the options for the mount table, or an errno: EINVAL for a bad option or superblock, EUCLEAN for corruption.
   */
  mount(site: Site, filesystem: Filesystem, options: readonly string[]): Mounted | FileErrorCode | 'blocked';
  /** Called after the last unmount, but not at power-off. */
  unmount(site: Site): void;
  /**
   * Shuts the file system down after a write error or on finding corruption. Returns the error that programs get from
   * then on.
   */
  giveUp(site: Site, cause: 'refused' | 'corrupt'): NonNullable<Volume['failure']>;
}

export interface Mounted {
  readonly options: readonly string[];
  /** Whether the file system uses cluster locks to stay coherent across nodes. */
  readonly coherent?: boolean;
  /** Whether the mount is read-only regardless of the requested options. */
  readonly readOnly?: boolean;
}

export type FilesystemTable = Readonly<Record<string, FilesystemDriver>>;

const ERROR = 3;

function logLines({ world, machine, device }: Site, who: string, lines: readonly string[], priority?: number): void {
  for (const line of lines) kernelLog(world, machine.name, `${who} (${device}): ${line}`, priority);
}

/** Whether a file system type supports all the given mount options. Logs the first unknown one to the kernel log. */
export function checkOptions(
  { world, machine }: Site,
  type: string,
  known: RegExp,
  options: readonly string[],
): boolean {
  const unknown = options.find((option) => !known.test(option))?.replace(/=.*/, '');
  if (unknown !== undefined) kernelLog(world, machine.name, `${type}: Unknown parameter '${unknown}'`, ERROR);
  return unknown === undefined || traceRefused('filesystem.option', machine.name, unknown, type);
}

const XFS_OPTIONS =
  /^((no)?(attr2|discard|grpid|ikeep|largeio)|(allocsize|logbufs|logbsize|sunit|swidth)=\d+\w?|inode(32|64)|no(align|recovery|uuid)|(no|u|usr|g|grp|p|prj)?quota|[ugp]?qnoenforce|filestreams|swalloc|wsync)$/;
const XFS_USUAL = ['attr2', 'inode64', 'logbufs=8', 'logbsize=32k'];
const XFS_CORRUPT = [
  'Metadata corruption detected at xfs_dinode_verify+0x1a0/0x590 [xfs], inode 0x80 dinode',
  'Unmount and run xfs_repair',
];

const xfs: FilesystemDriver = {
  options: XFS_OPTIONS,
  dirtyMs: XFS_DIRTY_MS,
  defersDirectories: true,
  mount(site, { signature, writers, damage, options: own = [] }, options) {
    loadModule(site.world, site.machine, 'xfs');
    if (!checkOptions(site, 'xfs', XFS_OPTIONS, options)) return 'EINVAL';
    const twin = Object.values(site.machine.volumes ?? {}).some(({ disk }) => disk?.uuid === signature.uuid);
    if (twin && !options.includes('nouuid')) {
      traceRefused('filesystem.duplicate', site.machine.name, signature.uuid);
      logLines(site, 'XFS', [`Filesystem has duplicate UUID ${signature.uuid} - can't mount`], ERROR);
      return 'EINVAL';
    }
    logLines(site, 'XFS', ['Mounting V5 Filesystem']);
    if (damage) {
      traceRefused('filesystem.damaged', site.machine.name, `/dev/${site.device}`);
      logLines(site, 'XFS', [...XFS_CORRUPT, 'Failed to read root inode 0x80, error 117'], ERROR);
      return 'EUCLEAN';
    }
    const recovery = ['Starting recovery (logdev: internal)', 'Ending recovery (logdev: internal)'];
    logLines(site, 'XFS', writers.length > 0 ? recovery : ['Ending clean mount']);
    const isGiven = (usual: string) => options.some((option) => option.split('=')[0] === usual.split('=')[0]);
    const quota = options.some((option) => option.endsWith('quota')) ? [] : ['noquota'];
    return { options: [...options, ...XFS_USUAL.filter((usual) => !isGiven(usual)), ...own, ...quota] };
  },
  unmount: (site) => logLines(site, 'XFS', ['Unmounting Filesystem']),
  giveUp(site, cause) {
    const lines =
      cause === 'refused'
        ? ['log I/O error -5', 'Filesystem has been shut down due to log error (0x2).']
        : [
            ...XFS_CORRUPT,
            'Corruption of in-memory data (0x8) detected at xfs_trans_cancel+0x141/0x160 [xfs].  Shutting down filesystem.',
          ];
    logLines(site, 'XFS', [...lines, 'Please unmount the filesystem and rectify the problem(s).'], ERROR);
    return 'EIO';
  },
};

const EXT_OPTIONS =
  /^((no)?(acl|auto_da_alloc|barrier|block_validity|delalloc|discard|init_itable|journal_checksum|user_xattr)|(barrier|commit|init_itable|m(ax|in)_batch_time|res[ug]id|stripe)=\d+|data=(journal|ordered|writeback)|errors=(continue|remount-ro|panic)|(no|usr|grp|prj)?quota|((usr|grp)jquota|jqfmt|data_err)=.+|dioread_(no)?lock|journal_async_commit|noload|norecovery)$/;

const ext: FilesystemDriver = {
  options: EXT_OPTIONS,
  commitMs: 5000,
  flushesOnRename: true,
  scattersFiles: true,
  hasInodeTable: true,
  mount(site, { writers, damage, options: own = [] }, options) {
    if (!checkOptions(site, 'ext4', EXT_OPTIONS, options)) return 'EINVAL';
    if (damage) {
      traceRefused('filesystem.damaged', site.machine.name, `/dev/${site.device}`);
      logLines(site, 'EXT4-fs', ['corrupt root inode, run e2fsck', 'mount failed'], ERROR);
      return 'EUCLEAN';
    }
    if (writers.length > 0) logLines(site, 'EXT4-fs', ['recovery complete']);
    logLines(site, 'EXT4-fs', ['mounted filesystem with ordered data mode. Quota mode: none.']);
    return { options: [...options, ...own] };
  },
  unmount: (site) => logLines(site, 'EXT4-fs', ['unmounting filesystem.']),
  giveUp(site, cause) {
    const { world, machine, device } = site;
    if (cause === 'corrupt')
      kernelLog(
        world,
        machine.name,
        `EXT4-fs error (device ${device}): ext4_lookup: inode #2: deleted inode referenced: 12`,
        ERROR,
      );
    kernelLog(world, machine.name, `Aborting journal on device ${device}-8.`, ERROR);
    logLines(site, 'EXT4-fs', ['Remounting filesystem read-only'], ERROR);
    return 'EROFS';
  },
};

const vfat: FilesystemDriver = {
  mount(site, { writers, damage }, options) {
    if (
      !checkOptions(
        site,
        'vfat',
        /^([ug]id|[ufd]mask|codepage|iocharset|shortname|utf8|flush|quiet|showexec|errors)\b/,
        options,
      )
    )
      return 'EINVAL';
    if (writers.length > 0 || damage)
      logLines(site, 'FAT-fs', ['Volume was not properly unmounted. Some data may be corrupt. Please run fsck.'], 4);
    return {
      options: [...options, 'fmask=0022,dmask=0022,codepage=437,iocharset=ascii,shortname=mixed,errors=remount-ro'],
    };
  },
  unmount() {},
  giveUp(site) {
    logLines(site, 'FAT-fs', ['Filesystem has been set read-only'], ERROR);
    return 'EROFS';
  },
};

const drivers = new Map(Object.entries({ xfs, ext2: ext, ext3: ext, ext4: ext, vfat }));

/**
 * Registers file system drivers. The registry is not part of the world: a family of programs fills it when it is
 * loaded.
 */
export function registerFilesystems(table: FilesystemTable): void {
  for (const [type, driver] of Object.entries(table)) drivers.set(type, driver);
}

export function filesystemDriver(type: string): FilesystemDriver | undefined {
  return drivers.get(type);
}

/** How long a change may wait before it is safe on a volume, or on the system disk. */
export const dirtyMsOf = (volume: Volume | undefined): number =>
  (volume && filesystemDriver(volume.type)?.dirtyMs) ?? DIRTY_MS;
