import CRC32 from 'crc-32';
import { entryOf } from '../../../kernel/records';
import { realPath } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { mountOf, mountTable } from '../../../storage/mounts';
import { usage } from '../../../storage/space';

const BLOCK = 4096;
const TERSE = '%n %i %l %t %s %S %b %f %a %c %d';
const FULL = `  File: "%n"
    ID: %-8i Namelen: %-7l Type: %T
Block size: %-10s Fundamental block size: %S
Blocks: Total: %-10b Free: %-10f Available: %a
Inodes: Total: %-10c Free: %d`;

/** The kernel's magic number of a file system type, and stat's name for it where that differs. */
const TYPES: Readonly<Record<string, readonly [magic: string, name?: string]>> = {
  xfs: ['58465342'],
  ext2: ['ef53', 'ext2/ext3'],
  ext3: ['ef53', 'ext2/ext3'],
  ext4: ['ef53', 'ext2/ext3'],
  gfs2: ['1161970', 'gfs/gfs2'],
  nfs: ['6969'],
  nfs4: ['6969', 'nfs'],
  vfat: ['4d44', 'msdos'],
  tmpfs: ['1021994'],
  devtmpfs: ['1021994', 'tmpfs'],
  proc: ['9fa0'],
  sysfs: ['62656572'],
};

/** The text of `stat -f` for the file system that holds `path`. */
export function fileSystemStatus(
  { machine }: Process,
  operand: string,
  path: string,
  format: string | undefined,
  isTerse: boolean,
): string {
  const mounts = mountTable(machine);
  const mount = mountOf(mounts, realPath(machine, path));
  const {
    size = 0,
    used = 0,
    available = 0,
    inodes = 0,
    usedInodes = 0,
  } = (mount && usage(machine, mounts, mount)) ?? {};
  const [magic = '0', name = mount?.type ?? 'UNKNOWN'] = entryOf(TYPES, mount?.type ?? '') ?? [];
  const values: Record<string, string | number> = {
    '%': '%',
    n: operand,
    i: (CRC32.str(mount?.source ?? '') >>> 0).toString(16),
    l: 255,
    t: magic,
    T: name,
    s: BLOCK,
    S: BLOCK,
    b: Math.floor(size / BLOCK),
    f: Math.floor((size - used) / BLOCK),
    a: Math.floor(available / BLOCK),
    c: inodes,
    d: inodes - usedInodes,
  };
  return (format ?? (isTerse ? TERSE : FULL)).replace(/%(?:-(\d+))?(.)/g, (_, width = '0', letter: string) =>
    String(entryOf(values, letter) ?? '?').padEnd(Number(width)),
  );
}
