import { letters, optionList } from '../../../kit/options';
import { refuse, tool } from '../../../kit/refusal';
import { optionLines } from '../../../kit/usage';
import { isUuid, newUuid } from '../../storage/raw-device';
import { alter, isReadOnly, labelled, mountNamed } from '../device';
import { describe, FATAL, geometryOf, layoutOf, openXfs, versionOf } from './geometry';

const INFO_USAGE = 'Usage: xfs_info [-V] [-t mtab] [mountpoint|device|file]';

export const xfsInfo = tool({ options: letters('V'), usage: `${INFO_USAGE}\n`, status: 2 }, async (process, given) => {
  if (given.has('V')) return process.stdout.write(versionOf(process, 'xfs_info'));
  const [path = refuse(INFO_USAGE, 2)] = given.operands;
  const source = mountNamed(process, path, 'xfs', (reason) => `${path}: ${reason}${FATAL}`)?.source ?? path;
  const [, found] = await openXfs(process, 'xfs_info', source);
  await process.stdout.write(describe(process, source, geometryOf(process, found)));
});

const GROW_OPTIONS = optionList(
  '-d  to the size of the device',
  '-D size  to so many blocks',
  '-m imaxpct  the share of inodes',
  '-n  only show the geometry',
  '-V',
);
const GROW_USAGE = `Usage: xfs_growfs [options] mountpoint\n\nOptions:\n${optionLines(GROW_OPTIONS)}`;

export const xfsGrowfs = tool({ options: GROW_OPTIONS, usage: GROW_USAGE, status: 2 }, async (process, given) => {
  const { stdout, stderr } = process;
  if (given.has('V')) return stdout.write(versionOf(process, 'xfs_growfs'));
  const [path = refuse(GROW_USAGE.trimEnd(), 2)] = given.operands;
  const mount =
    mountNamed(process, path, 'xfs', (reason) => `xfs_growfs: path resolution failed for ${path}: ${reason}`) ??
    refuse(`xfs_growfs: ${path} is not a mounted XFS filesystem`);
  const [disk, found] = await openXfs(process, 'xfs_growfs', mount.source);
  const old = geometryOf(process, found);
  await stdout.write(describe(process, mount.source, old));
  if (given.has('n')) return;
  const most = Math.floor(disk.device.size / old.bsize);
  const blocks = Number.parseInt(given.value('D') ?? '', 10) || (given.has('m') && !given.has('d') ? old.blocks : most);
  const imaxpct = Number(given.value('m') ?? old.imaxpct);
  if (blocks > most) refuse(`data size ${blocks} too large, maximum is ${most}`);
  if (blocks === old.blocks && imaxpct === old.imaxpct)
    return stderr.write(given.has('d') || given.has('D') ? 'data size unchanged, skipping\n' : '');
  if (blocks < old.blocks)
    await stderr.write(`[EXPERIMENTAL] try to shrink unused space ${blocks}, old size is ${old.blocks}\n`);
  const isValid = blocks >= old.blocks && imaxpct >= 0 && imaxpct <= 100;
  const failure = isReadOnly(mount)
    ? 'Read-only file system'
    : isValid
      ? await alter(disk, layoutOf({ ...old, blocks, imaxpct }))
      : 'Invalid argument';
  if (failure) refuse(`xfs_growfs: XFS_IOC_FSGROWFSDATA xfsctl failed: ${failure}`);
  if (blocks !== old.blocks) await stdout.write(`data blocks changed from ${old.blocks} to ${blocks}\n`);
  if (imaxpct !== old.imaxpct) await stdout.write(`inode max percent changed from ${old.imaxpct} to ${imaxpct}\n`);
});

/** What a tool says that won't work on a file system with a dirty log. */
export const mustReplay = (
  program: string,
  option: string,
): string => `ERROR: The filesystem has valuable metadata changes in a log which needs to
be replayed.  Mount the filesystem to replay the log, and unmount it before
re-running ${program}.  If you are unable to mount the filesystem, then use
the ${option} option to destroy the log and attempt a repair.
Note that destroying the log may cause corruption -- please attempt a mount
of the filesystem before doing this.`;

const ADMIN_USAGE =
  'Usage: xfs_admin [-efjlpuV] [-c 0|1] [-L label] [-O v5_feature] [-r rtdev] [-U uuid] device [logdev]';

export const xfsAdmin = tool(
  { options: letters('fluL:U:V'), usage: `${ADMIN_USAGE}\n`, status: 2 },
  async (process, given) => {
    const say = (line: string) => process.stdout.write(`${line}\n`);
    if (given.has('V')) return process.stdout.write(versionOf(process, 'xfs_admin'));
    const [path = refuse(ADMIN_USAGE, 2)] = given.operands;
    const [disk, found] = await openXfs(process, 'xfs_admin', path);
    if (disk.isMounted && (given.has('L') || given.has('U')))
      refuse(`xfs_admin: ${path} contains a mounted filesystem${FATAL}`);
    let { signature } = found;
    for (const { key, value } of given.given) {
      if (key === 'l') await say(`label = "${signature.label ?? ''}"`);
      if (key === 'u') await say(`UUID = ${signature.uuid}`);
      if (value === null) continue;
      if (key === 'L') {
        signature = labelled(signature, value === '--' ? '' : value.slice(0, 12));
        const cut = value.length > 12 ? `xfs_admin: truncating label length from ${value.length} to 12\n` : '';
        await say(`writing all SBs\n${cut}new label = "${signature.label ?? ''}"`);
      } else {
        const uuid = value === 'generate' ? newUuid(process) : value.toLowerCase();
        if (!isUuid(uuid)) return say('invalid UUID');
        if (found.writers.length > 0) return say(mustReplay('xfs_admin', 'xfs_repair -L'));
        signature = { ...signature, uuid };
        await say(`Clearing log and setting UUID\nwriting all SBs\nnew UUID = ${uuid}`);
      }
      const failure = await alter(disk, { signature });
      if (failure) refuse(`xfs_admin: pwrite failed: ${failure}`);
    }
  },
);
