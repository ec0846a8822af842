import { notSimulated } from '../../../../kernel/support';
import { readQuantity } from '../../../../machine/quantity';
import { mountsOf } from '../../../../storage/mounts';
import { refuse } from '../../../kit/errors';
import { labels } from '../../../kit/labels';
import { letters } from '../../../kit/options';
import { program, warn } from '../../../kit/program';
import type { RawDevice } from '../../storage-utils/raw-device';
import { type Found, labelled } from '../device';
import { banner, readUuid, shownTime } from './messages';
import { hasKnownErrors } from './problems';
import {
  descriptorBlocks,
  FIRST_INODE,
  firstBlock,
  INODE_SIZE,
  inodesOf,
  layoutOf,
  overheadOf,
  superblockOf,
  tableBlocks,
  usedOf,
} from './superblock';
import { openExt, save, shortened } from './superblock-edit';

const USAGE = `Usage: tune2fs [-c max_mounts_count] [-e errors_behavior] [-i interval[d|m|w]]
\t[-l] [-m reserved_blocks_percent] [-r reserved_blocks_count]
\t[-L volume_label] [-U UUID] device`;
const BEHAVIOURS = { continue: 'Continue', 'remount-ro': 'Remount read-only', panic: 'Panic' };
const DAY = 86400;

function describe({ process, device }: RawDevice, found: Found): string {
  const superblock = superblockOf(found);
  const { blocks, blockSize, journal, interval } = superblock;
  const used = usedOf(found);
  const features = superblock.features.replace(
    'filetype',
    journal > 0 && found.writers.length > 0 ? '$& needs_recovery' : '$&',
  );
  const facts = {
    'Filesystem volume name': found.signature.label ?? '<none>',
    'Last mounted on': mountsOf(process.machine, device)[0]?.target ?? '<not available>',
    'Filesystem UUID': found.signature.uuid,
    'Filesystem magic number': '0xEF53',
    'Filesystem revision #': '1 (dynamic)',
    'Filesystem features': journal > 0 ? `has_journal ${features}` : features,
    'Filesystem flags': 'signed_directory_hash ',
    'Default mount options': 'user_xattr acl',
    'Filesystem state': hasKnownErrors(found) ? 'clean with errors' : 'clean',
    'Errors behavior': Object.values(BEHAVIOURS)[superblock.errors - 1],
    'Filesystem OS type': 'Linux',
    'Inode count': inodesOf(superblock),
    'Block count': blocks,
    'Reserved block count': superblock.reserved,
    'Overhead clusters': overheadOf(superblock),
    'Free blocks': blocks - used.blocks,
    'Free inodes': inodesOf(superblock) - used.inodes,
    'First block': firstBlock(superblock),
    'Block size': blockSize,
    'Fragment size': blockSize,
    'Group descriptor size': features.includes('64bit') ? 64 : undefined,
    'Reserved GDT blocks': superblock.descriptors - descriptorBlocks(superblock),
    'Blocks per group': 8 * blockSize,
    'Fragments per group': 8 * blockSize,
    'Inodes per group': superblock.inodesPerGroup,
    'Inode blocks per group': tableBlocks(superblock),
    'Flex block group size': features.includes('flex_bg') ? 16 : undefined,
    'Filesystem created': shownTime(process, superblock.created),
    'Maximum mount count': superblock.maxMounts,
    'Last checked': shownTime(process, superblock.checked),
    'Check interval': interval || '0 (<none>)',
    'First inode': FIRST_INODE,
    'Inode size': INODE_SIZE,
    'Journal inode': journal > 0 ? 8 : undefined,
  };
  return labels(
    Object.entries(facts).map(([name, value]) => [name, value?.toString()]),
    { width: 26 },
  );
}

export const tune2fs = program({ options: letters('c:e:i:lL:m:r:U:'), usage: `${USAGE}\n` }, async (process, given) => {
  const { stdout } = process;
  await stdout.write(banner(process, 'tune2fs'));
  const [path] = given.operands;
  if (path === undefined || given.given.length === 0) refuse(USAGE);
  const [disk, found] = await openExt(process, 'tune2fs', path);
  const superblock = superblockOf(found);
  const said: string[] = [];
  const set = (
    letter: string,
    what: string,
    field: 'maxMounts' | 'errors' | 'interval' | 'reserved',
    read: (text: string) => number | false | undefined,
    tell: (value: number) => string,
  ) => {
    const text = given.value(letter);
    if (text === undefined) return;
    const value = read(text);
    if (typeof value !== 'number') refuse(`tune2fs: bad ${what} - ${text}\n${USAGE}`);
    superblock[field] = value;
    said.push(`Setting ${tell(value)}\n`);
  };
  const reservable = (blocks: number) => blocks >= 0 && blocks <= superblock.blocks / 2 && Math.floor(blocks);
  set(
    'c',
    'mounts count',
    'maxMounts',
    (text) => /^-?\d{1,4}$/.test(text) && (Number(text) || -1),
    (count) => `maximal mount count to ${count}`,
  );
  set(
    'e',
    'error behavior',
    'errors',
    (text) => Object.keys(BEHAVIOURS).indexOf(text) + 1 || false,
    (code) => `error behavior to ${code}`,
  );
  set(
    'i',
    'interval',
    'interval',
    (text) => readQuantity(text, { units: { '': DAY, s: 1, d: DAY, w: 7 * DAY, m: 30 * DAY } }),
    (seconds) => `interval between checks to ${seconds} seconds`,
  );
  set(
    'm',
    'reserved block ratio',
    'reserved',
    (text) => reservable((Number(text) * superblock.blocks) / 100),
    (blocks) => `reserved blocks percentage to ${Number(given.value('m'))}% (${blocks} blocks)`,
  );
  set(
    'r',
    'reserved blocks count',
    'reserved',
    (text) => reservable(Number(text)),
    (blocks) => `reserved blocks count to ${blocks}`,
  );
  if (given.value('e') === 'panic') await warn(process, notSimulated('the effect of -e panic'));
  if (given.value('U') === 'clear') refuse(`tune2fs: ${notSimulated('option -U clear')}`);
  const uuid = readUuid(process, given.value('U') ?? found.signature.uuid) ?? refuse('tune2fs: Invalid UUID format\n');
  if (given.has('U') && disk.isMounted) refuse('The UUID may only be changed when the filesystem is unmounted.');
  const signature = labelled(
    { ...found.signature, uuid },
    await shortened(process, given.value('L') ?? found.signature.label),
  );
  const change = { signature, ...layoutOf(superblock) };
  if (given.given.some(({ key }) => key !== 'l')) await save(disk, 'tune2fs', change);
  await stdout.write(said.join('') + (given.has('l') ? describe(disk, { ...found, ...change }) : ''));
});
