import { profileOf } from '../../../../machine/distribution/profile';
import type { Process } from '../../../../shell/process';
import { BLOCK, xfsSpace } from '../../../../storage/filesystem';
import { refuse } from '../../../kit/errors';
import { RawDevice } from '../../storage-utils/raw-device';
import { type Found, filesystemOn, type Layout, MIB } from '../device';

export const FATAL = "\n\nfatal error -- couldn't initialize XFS library";

export const versionOf = (process: Process, program: string): string =>
  `${program} version ${profileOf(process.machine).xfsprogs.version}\n`;

/** What mkfs.xfs chooses for a size. Sizes are blocks. */
export function usualGeometry(process: Process, bytes: number, bsize = BLOCK) {
  const blocks = Math.floor(bytes / bsize);
  const groups = bytes >= 64 * MIB ? Math.max(4, Math.ceil(bytes / 2 ** 40)) : bytes >= 32 * MIB ? 2 : 1;
  const leastLog = profileOf(process.machine).xfsprogs.enforcesMinimumSize
    ? 64 * MIB
    : bytes < 1024 * MIB
      ? 1368 * BLOCK
      : 10 * MIB;
  const log = Math.floor(Math.min(2038 * MIB, Math.max(leastLog, bytes / 2048)) / bsize);
  const features = { crc: 1, finobt: 1, sparse: 1, rmapbt: 0, reflink: 1, bigtime: 1, inobtcount: 1, ftype: 1 };
  return {
    bsize,
    blocks,
    agsize: Math.ceil(blocks / groups),
    log,
    isize: 512,
    sectsz: 512,
    imaxpct: bytes < 2 ** 40 ? 25 : 5,
    ...features,
  };
}

export type Geometry = ReturnType<typeof usualGeometry>;

/** A file system that came with an image has the usual one. */
export const geometryOf = (process: Process, { size, superblock }: Found): Geometry => ({
  ...usualGeometry(process, size),
  ...superblock,
});

export const groupsOf = ({ blocks, agsize }: Geometry): number => Math.ceil(blocks / agsize);

export function layoutOf(geometry: Geometry): Layout {
  const { blocks, bsize, log, imaxpct, isize } = geometry;
  const size = blocks * bsize;
  return {
    size,
    space: { ...xfsSpace(size, log * bsize), inodes: Math.floor((size * (imaxpct || 100)) / 100 / isize) },
    superblock: geometry,
  };
}

export function describe(process: Process, path: string, geometry: Geometry): string {
  const {
    bsize,
    blocks,
    agsize,
    log,
    isize,
    imaxpct,
    crc,
    finobt,
    sparse,
    rmapbt,
    reflink,
    bigtime,
    inobtcount,
    ftype,
    sectsz,
  } = geometry;
  const lines = [
    ['meta-data', path, `isize=${isize}`, `agcount=${groupsOf(geometry)}, agsize=${agsize} blks`],
    ['', '', `sectsz=${sectsz}`, 'attr=2, projid32bit=1'],
    ['', '', `crc=${crc}`, `finobt=${finobt}, sparse=${sparse}, rmapbt=${rmapbt}`],
    [
      '',
      '',
      `reflink=${reflink}`,
      `bigtime=${bigtime} inobtcount=${inobtcount}${profileOf(process.machine).xfsprogs.showsNrext64 ? ' nrext64=0' : ''}`,
    ],
    ['data', '', `bsize=${bsize}`, `blocks=${blocks}, imaxpct=${imaxpct}`],
    ['', '', 'sunit=0', 'swidth=0 blks'],
    ['naming', 'version 2', `bsize=${Math.max(BLOCK, bsize)}`, `ascii-ci=0, ftype=${ftype}`],
    ['log', 'internal log', `bsize=${bsize}`, `blocks=${log}, version=2`],
    ['', '', `sectsz=${sectsz}`, `sunit=${sectsz > 512 ? 1 : 0} blks, lazy-count=1`],
    ['realtime', 'none', `extsz=${Math.max(BLOCK, bsize)}`, 'blocks=0, rtextents=0'],
  ] as const;
  return lines
    .map(([part, name, first, rest]) => `${part.padEnd(9)}=${name.padEnd(22)} ${first.padEnd(12)} ${rest}\n`)
    .join('');
}

export async function openXfs(process: Process, program: string, path: string): Promise<[RawDevice, Found]> {
  const disk = await RawDevice.open(process, path, (reason) => `${path}: ${reason}${FATAL}`);
  const found = filesystemOn(disk, 'xfs');
  return [
    disk,
    found ??
      refuse(
        `${program}: ${path} is not a valid XFS filesystem (unexpected SB magic number 0x00000000)\nUse -F to force a read attempt.`,
      ),
  ];
}
