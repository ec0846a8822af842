/** The GFS2 kernel driver. Each mount joins the DLM lockspace named in the superblock and takes its own journal. */

import { entryOf } from '../kernel/records';
import { tracePassed, traceRefused } from '../kernel/trace';
import type { FileErrorCode } from '../machine/files';
import { kernelLog } from '../machine/log';
import { loadModule } from '../machine/modules';
import { checkOptions, type FilesystemDriver, type Site } from './drivers';
import {
  JOURNAL_LOCK,
  joinLockspace,
  leaveLockspace,
  lockspaceOf,
  lockspaceOn,
  setLock,
  wouldJoinBlock,
} from './lockspaces';

const OPTIONS =
  /^((no)?(acl|barrier|discard|loccookie|quota|rgrplvb|suiddir)|(commit|(quota|statfs)_quantum|statfs_percent)=\d+|data=(ordered|writeback)|errors=(panic|withdraw)|quota=(off|account|on)|lock(proto|table)=.*|localflocks|norecovery|spectator)$/;
const WITHDRAWAL = ['about to withdraw this file system', 'telling LM to unmount', 'File system withdrawn'];
const BAD_BLOCK = 'fatal: invalid metadata block';

function logLines({ world, machine }: Site, who: string, ...lines: string[]): void {
  for (const line of lines) kernelLog(world, machine.name, `${who}: ${line}`);
}

const spaceFor = ({ machine, device }: Site) => lockspaceOn(machine, device);

function leaveOwnLockspace(site: Site): void {
  const space = spaceFor(site);
  if (space) leaveLockspace(site.world, site.machine, space.name);
}

/**
 * Joins the file system's lockspace and locks the first free journal, whose number is returned. A spectator mount locks
 * none.
 */
function joinCluster(site: Site, table: string, isSpectator: boolean): number | FileErrorCode {
  const { world, machine, device } = site;
  const [cluster, name] = table.split(':');
  const daemon = machine.dlm?.daemon;
  const refuse = (code: FileErrorCode, number: number, ...why: string[]) => {
    logLines(site, 'dlm', ...why);
    logLines(site, `gfs2: fsid=${table}`, name ? `dlm_new_lockspace error -${number}` : 'no fsname found');
    return code;
  };
  if (!name) return refuse('EINVAL', 22);
  if (!daemon) {
    traceRefused('lock.no-dlm', machine.name, table);
    return refuse('ENOTCONN', 107, 'no local IP address has been set', 'cannot start dlm midcomms -107');
  }
  if (cluster !== daemon.cluster) {
    traceRefused('lock.cluster', machine.name, table, daemon.cluster);
    return refuse(
      'EBADR',
      53,
      `dlm cluster name '${daemon.cluster}' does not match the application cluster name '${cluster}'`,
    );
  }
  if (lockspaceOf(machine, name)) return refuse('EEXIST', 17);
  const space = joinLockspace(world, machine, name);
  if (typeof space === 'string') throw new Error(`the lockspace ${name} was ready, and can't be joined: ${space}`);
  tracePassed('lock', machine.name);
  let journal = 0;
  while (!isSpectator && !setLock(world, machine, name, JOURNAL_LOCK + journal, 'ex')) journal++;
  space.filesystem = { device, fsid: `${table}.${isSpectator ? 's' : journal}` };
  return journal;
}

/**
 * Returns GFS2's journal messages at mount. The first node to mount checks all journals, and later nodes only their
 * own.
 */
function journalLines(own: number, count: number, isFirst: boolean): string[] {
  const mapped = (id: number) => `journal ${id} mapped with 1 extents in 0ms`;
  const done = (id: number) => [`jid=${id}: Journal head lookup took 12ms`, `jid=${id}: Done`];
  const lines = [mapped(own), `jid=${own}, already locked for use`, `jid=${own}: Looking at journal...`, ...done(own)];
  if (!isFirst) return lines;
  for (let id = 1; id < count; id++)
    lines.push(
      `jid=${id}: Trying to acquire journal glock...`,
      `jid=${id}: Looking at journal...`,
      mapped(id),
      ...done(id),
    );
  return [...lines, 'first mount done, others may mount'];
}

export const gfs2: FilesystemDriver = {
  options: OPTIONS,
  mount(site, { superblock, damage }, options) {
    const { world, machine, device } = site;
    loadModule(world, machine, 'gfs2');
    if (!checkOptions(site, 'gfs2', OPTIONS, options)) return 'EINVAL';
    const setting = (key: string) =>
      options.findLast((option) => option.startsWith(`${key}=`))?.slice(key.length + 1) ??
      `${entryOf(superblock, key) ?? ''}`;
    const [protocol, table, journals] = [
      setting('lockproto'),
      setting('locktable') || device,
      Number(superblock.journals),
    ];
    const coherent = protocol === 'lock_dlm';
    if (!coherent && protocol !== 'lock_nolock') {
      logLines(site, 'gfs2', `can't find protocol ${protocol}`);
      return 'ENOENT';
    }
    if (coherent && wouldJoinBlock(world, machine, table.split(':')[1] ?? '')) return 'blocked';
    logLines(site, `gfs2: fsid=${table}`, `Trying to join cluster "${protocol}", "${table}"`);
    const isSpectator = options.includes('spectator') || options.includes('norecovery');
    const journal = coherent ? joinCluster(site, table, isSpectator) : 0;
    if (typeof journal === 'string') return journal;
    logLines(site, `gfs2: fsid=${table}`, `${coherent ? 'Joined cluster. ' : ''}Now mounting FS (format 1802)...`);
    const who = `gfs2: fsid=${table}.${isSpectator ? 's' : journal}`;
    const refuse = (code: FileErrorCode, ...why: string[]) => {
      logLines(site, who, ...why);
      leaveOwnLockspace(site);
      return code;
    };
    if (journal >= journals) {
      traceRefused('journal.none-free', machine.name, `/dev/${device}`, String(journals));
      return refuse(
        'EUSERS',
        `can't mount journal #${journal}`,
        `there are only ${journals} journals (0 - ${journals - 1})`,
      );
    }
    const lines = journalLines(journal, journals, (spaceFor(site)?.members.length ?? 1) === 1);
    if (superblock.unfinished || damage) traceRefused('filesystem.damaged', machine.name, `/dev/${device}`);
    if (superblock.unfinished)
      return refuse('ENOENT', ...lines.slice(0, 1), `can't find local "sc" file#${journals}: -2`);
    if (damage) return refuse('EIO', BAD_BLOCK, ...WITHDRAWAL);
    if (!isSpectator) logLines(site, who, ...lines);
    const shown = [...new Set([...options, ...(coherent ? [] : ['localflocks']), 'rgrplvb'])];
    return { options: shown, coherent, readOnly: isSpectator };
  },
  unmount: leaveOwnLockspace,
  giveUp(site, cause) {
    logLines(
      site,
      `gfs2: fsid=${spaceFor(site)?.filesystem?.fsid ?? `${site.device}.0`}`,
      cause === 'refused' ? 'fatal: I/O error' : BAD_BLOCK,
      ...WITHDRAWAL,
    );
    leaveOwnLockspace(site);
    return 'EIO';
  },
};
