import manualPage from '../../../../../content/man/commands/mkfs.xfs.txt?raw';
import { entryOf } from '../../../../kernel/records';
import { notSimulated } from '../../../../kernel/support';
import { profileOf } from '../../../../machine/distribution/profile';
import { readQuantity } from '../../../../machine/quantity';
import type { Process } from '../../../../shell/process';
import { BLOCK } from '../../../../storage/filesystem';
import { getopt } from '../../../kit/dialects';
import { refuse } from '../../../kit/errors';
import { helpFrom } from '../../../kit/help';
import { type Dialect, letters, type ParsedArgs } from '../../../kit/options';
import { program, warn } from '../../../kit/program';
import { imageSize } from '../../../kit/size';
import { isUuid, newUuid, RawDevice } from '../../storage-utils/raw-device';
import { format, labelled, MIB, occupant } from '../device';
import { describe, type Geometry, groupsOf, layoutOf, usualGeometry, versionOf } from './geometry';

const USAGE = helpFrom(manualPage, 'Usage: mkfs.xfs').trimEnd();

function wrong(message: string): never {
  refuse(`${message}\n${USAGE}`);
}

const dialect: Dialect = { ...getopt, say: (mistake) => `${getopt.say(mistake)}\nunknown option ${mistake.option} ` };

/** The numbers that can be set, their limits, and the field of the geometry where they go into it as they are. */
const SETTINGS: Readonly<Record<string, readonly [least: number, most: number, field?: keyof Geometry]>> = {
  '-b size': [512, 65536, 'bsize'],
  '-d agcount': [1, 2 ** 32],
  '-d agsize': [16 * MIB, 2 ** 40],
  '-d size': [16 * MIB, 2 ** 63],
  '-i size': [512, 2048, 'isize'],
  '-i maxpct': [0, 100, 'imaxpct'],
  '-i sparse': [0, 1, 'sparse'],
  '-l size': [2 * MIB, 2038 * MIB],
  '-m bigtime': [0, 1, 'bigtime'],
  '-m crc': [1, 1, 'crc'],
  '-m finobt': [0, 1, 'finobt'],
  '-m inobtcount': [0, 1, 'inobtcount'],
  '-m reflink': [0, 1, 'reflink'],
  '-m rmapbt': [0, 1, 'rmapbt'],
  '-n ftype': [1, 1, 'ftype'],
  '-s size': [512, 4096, 'sectsz'],
};

type Settings = ReadonlyMap<string, string>;

/** The real settings that the geometry here lacks. */
const UNSIMULATED =
  /^-(d (su|sw|sunit|swidth|noalign|sectsize)|i (align|attr|perblock|projid32bit|nrext64)|l (agnum|internal|lazy-count|sectsize|su|sunit|version)|n (size|version|ftype=0)|m crc=0)(=|$)/;

/** These choose another place for the file system or its log, so it can't be made without them. */
const REFUSED = /^-(d (file|name)|l logdev)(=|$)/;

async function readSettings(process: Process, { given }: ParsedArgs): Promise<Settings> {
  // Read by computed key: d i l m n
  const settings = new Map<string, string>();
  for (const { key, value } of given) {
    for (const setting of key === 'L' ? [] : (value?.split(',') ?? [])) {
      const typed = `-${key} ${setting}`;
      if (REFUSED.test(typed)) refuse(`mkfs.xfs: ${notSimulated(`option ${typed}`)}`);
      if (UNSIMULATED.test(typed)) {
        await warn(process, notSimulated(`option ${typed}`));
        settings.set(typed, '');
        continue;
      }
      const [name = '', text = '1'] = typed.split('=');
      if (!entryOf(SETTINGS, name) && name !== '-m uuid') wrong(`unknown option -${key} ${setting}`);
      settings.set(name, text);
    }
  }
  return settings;
}

function numberOf(settings: Settings, name: string, block = BLOCK): number | undefined {
  const text = settings.get(name);
  if (text === undefined) return undefined;
  const [least = 0, most = 0] = entryOf(SETTINGS, name) ?? [];
  const invalid = (why: string) => wrong(`Invalid value ${text} for ${name} option. Value ${why}.`);
  const number =
    readQuantity(text, { units: { ...imageSize.units, s: 512, b: block }, anyCase: true }) ??
    invalid('not recognized as number');
  if (number < least || number > most) invalid(`is too ${number < least ? 'small' : 'large'}`);
  if (/^-[bis] size/.test(name) && !Number.isInteger(Math.log2(number))) invalid('must be a power of 2');
  return number;
}

function plan(process: Process, settings: Settings, available: number): Geometry {
  const bsize = numberOf(settings, '-b size') ?? BLOCK;
  if (bsize < 1024 && !settings.has('-m crc=0')) wrong('Minimum block size for CRC enabled filesystems is 1024 bytes.');
  const [size = available, agsize, agcount, log] = ['-d size', '-d agsize', '-d agcount', '-l size'].map((name) =>
    numberOf(settings, name, bsize),
  );
  if (size > available)
    wrong(
      `size ${settings.get('-d size')} specified for data subvolume is too large, maximum is ${Math.floor(available / bsize)} blocks`,
    );
  const geometry = usualGeometry(process, size, bsize);
  for (const [name, [, , field]] of Object.entries(SETTINGS))
    if (field) geometry[field] = numberOf(settings, name) ?? geometry[field];
  if (agcount) geometry.agsize = Math.ceil(geometry.blocks / agcount);
  if (agsize) geometry.agsize = Math.floor(agsize / bsize);
  if (log) geometry.log = Math.floor(log / bsize);
  if (geometry.agsize * bsize < 16 * MIB)
    wrong(`agsize (${geometry.agsize} blocks) too small, need at least ${(16 * MIB) / bsize} blocks`);
  const { enforcesMinimumSize } = profileOf(process.machine).xfsprogs;
  if (enforcesMinimumSize && size < 300 * MIB) wrong('Filesystem must be larger than 300MB.');
  if (enforcesMinimumSize && groupsOf(geometry) < 2)
    wrong('Filesystem must have at least 2 superblocks for redundancy!');
  if (geometry.log >= geometry.agsize)
    wrong(`internal log size ${geometry.log} too large, must fit in allocation group`);
  return geometry;
}

export const mkfsXfs = program(
  { options: letters('b:c:d:fi:Kl:L:m:n:Np:qr:s:V', { harmless: 'K', refused: 'cpr' }), dialect, usage: `${USAGE}\n` },
  async (process, given) => {
    if (given.has('V')) return process.stdout.write(versionOf(process, 'mkfs.xfs'));
    const settings = await readSettings(process, given);
    const label = given.value('L') ?? '';
    if (label.length > 12) wrong(`Invalid value ${label} for -L option`);
    const uuid = settings.get('-m uuid')?.toLowerCase() ?? newUuid(process);
    if (!isUuid(uuid)) wrong(`Invalid value ${uuid} for -m uuid option`);
    if (given.operands.length > 1) wrong('extra arguments');
    const [path = wrong('No device name specified')] = given.operands;
    const disk = await RawDevice.open(process, path, (reason, code) =>
      code === 'ENOENT'
        ? `Error accessing specified device ${path}: ${reason}\n${USAGE}`
        : `mkfs.xfs: cannot open ${path}: ${reason}`,
    );
    if (disk.isMounted) wrong(`mkfs.xfs: ${path} contains a mounted filesystem`);
    if (disk.isBusy) refuse(`mkfs.xfs: cannot open ${path}: Device or resource busy`);
    if (occupant(disk) && !given.has('f'))
      refuse(
        `mkfs.xfs: ${path} appears to contain ${occupant(disk)}.\nmkfs.xfs: Use the -f option to force overwrite.`,
      );
    const geometry = plan(process, settings, disk.device.size);
    if (!given.has('q') || given.has('N')) await process.stdout.write(describe(process, path, geometry));
    if (given.has('N')) return;
    const failure = await format(disk, {
      signature: labelled({ type: 'xfs', uuid, blockSize: geometry.sectsz }, label),
      ...layoutOf(geometry),
    });
    if (failure) refuse(`mkfs.xfs: pwrite failed: ${failure}`);
  },
);
