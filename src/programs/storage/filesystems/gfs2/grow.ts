import type { Process } from '../../../../shell/process';
import { weightOf } from '../../../../storage/space';
import type { Given } from '../../../kit/options';
import { attempt, refuse, tool } from '../../../kit/refusal';
import { RawDevice } from '../../storage/raw-device';
import { alter, filesystemOn, isReadOnly, type Layout, MIB, mountNamed } from '../device';
import { callOf, FAILED, numberOf, sayer } from './call';
import { fileBlocks, planGroups, superblockOf } from './superblock';

/** Both programs work through a mount, and so wait for its cluster locks. `status`: where the path is no mount of GFS2. */
async function openMounted(process: Process, path: string, status: number) {
  const notMounted = () => refuse(`${path}: not a mounted gfs2 file system`, status);
  const complaint = (reason: string) => `Error looking up mount '${path}': ${reason}`;
  const mount = mountNamed(process, path, 'gfs2', complaint, FAILED) ?? notMounted();
  const disk = await RawDevice.open(process, mount.source, complaint, FAILED);
  await process.until(
    ({ machines }) => !machines[process.machineName]?.volumes?.[disk.device.name]?.waiting || undefined,
  );
  const save = async (change: Partial<Layout>) => {
    const failure = isReadOnly(mount) ? 'Read-only file system' : await alter(disk, change);
    if (failure) refuse(`${path}: ${failure}`, FAILED);
  };
  return { mount, disk, found: filesystemOn(disk, 'gfs2') ?? notMounted(), save };
}

export const gfs2Jadd = tool(
  callOf(
    'gfs2_jadd [options] <device>',
    '-J <size>  of a journal, in megabytes',
    '-j <number>  of journals to add',
    '-q',
  ),
  async (process, given) => {
    const [path = refuse('no path specified (try -h for help)', FAILED)] = given.operands;
    const count = numberOf(given, 'j', 1, Number.POSITIVE_INFINITY, 'no journals specified') ?? 1;
    const mib = numberOf(given, 'J', 8, 1024, 'bad journal size') ?? 128;
    const { found, save } = await openMounted(process, path, FAILED);
    const { space } = found;
    const old = superblockOf(found);
    const each = fileBlocks(mib, old.blockSize) + fileBlocks(1, old.blockSize) + 2;
    const used = (space.used + weightOf(found.tree).bytes) / old.blockSize;
    const free = space.size / old.blockSize - used;
    if (count * each > free)
      refuse(
        `\nInsufficient space on the device to add ${count} ${mib}MB journals (1MB QC size)\n\nRequired space  : ${String(count * each).padStart(10)} blks (${each} blks per journal)\nAvailable space : ${String(free).padStart(10)} blks\n`,
        FAILED,
      );
    const places = Array.from({ length: count }, (_, index) => ` ${used + index * each}:${mib}`);
    const superblock = { ...old, journals: old.journals + count, journalPlaces: old.journalPlaces + places.join('') };
    await save({ superblock, space: { ...space, used: space.used + count * each * old.blockSize } });
    await sayer(
      process,
      given,
    )(`Filesystem: ${path}\nOld journals: ${old.journals}\nNew journals: ${superblock.journals}\n`);
  },
);

const LEAST_GROUP = 32 * MIB;

async function grow(process: Process, given: Given, path: string): Promise<void> {
  const { mount, disk, found, save } = await openMounted(process, path, 0);
  const { blockSize } = superblockOf(found);
  const [start, blocks] = [found.size / blockSize + 1, Math.floor(disk.device.size / blockSize)];
  const more = (blocks - start) * blockSize;
  if (more < LEAST_GROUP) refuse(`The calculated resource group size is too small.\n${path} has not grown.`, FAILED);
  await sayer(
    process,
    given,
  )(
    `Mount point: ${mount.target}\nDevice: ${mount.source}\nSize: ${start} blocks\nLength: ${blocks} blocks\nThe file system will grow by ${Math.floor(more / MIB)}MB.\n`,
  );
  const { data, end } = planGroups(start, blocks, blockSize);
  const { space } = found;
  if (!given.has('T'))
    await save({
      size: end * blockSize,
      space: { ...space, size: space.size + data * blockSize, inodes: space.inodes + data },
    });
}

const GROW = callOf('gfs2_grow [options] <device>', "-K  don't discard the new blocks", '-q', '-T  change nothing');

export const gfs2Grow = tool(GROW, async (process, given) => {
  if (given.operands.length === 0) refuse(GROW.answers?.h?.trimEnd());
  if (given.has('T')) await process.stdout.write('(Test mode - file system will not be changed)\n');
  let status = 0;
  for (const path of given.operands) status |= await attempt(process, () => grow(process, given, path));
  await sayer(process, given)('gfs2_grow complete.\n');
  return status;
});
