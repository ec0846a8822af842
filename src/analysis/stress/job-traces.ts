/** Tells whether a job has left a cluster as it was. Whatever is not known to be harmless counts as a change. */

import { newEntries } from '../../faults/watchers/watcher';
import { matchesKind } from '../../kernel/history-kinds';
import { entryOf } from '../../kernel/records';
import { triggeredUnit } from '../../machine/systemd/timers';
import { TRANSIENT_PATH } from '../../machine/unitload';
import type { Lockspace } from '../../world/dlm';
import type { Inode } from '../../world/file';
import type { HistoryEntry } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { isHousekeeping } from '../recovery/housekeeping';

/** Where reports, logs and backups go. Hidden files there, such as SSH keys, are settings. */
const SCRATCH = /^\/(root|tmp|backups?|var\/(log|tmp|backups?|spool\/mail))(\/[^./][^/]*)*$/;
/** Timers keep their own records here. */
const TIMER_RECORDS = ['/var/lib/systemd/timers', TRANSIENT_PATH];
/** These name the files that jobs write. */
const JOB_DEFINITIONS = /^(cron|systemd$)/;

function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other) return false;
  const [first, second] = [one, other] as Record<string, unknown>[];
  return Object.keys({ ...first, ...second }).every((key) => isEqual(entryOf(first, key), entryOf(second, key)));
}

const withoutGlocks = (space: Lockspace) => ({ ...space, filesystem: { ...space.filesystem, glocks: null } });

/** A machine without its files, its counters and caches, and the state of daemons, which report what matters in the history. */
function lastingState({ pacemaker, corosync, processes, ...machine }: Machine) {
  const { root, units, log, notices, logins, fileLocks, nextPid, jobs, nextJob, jobResults, ...rest } = machine;
  const { sbd, qdevice, qnetd, booth, keepalived, unsynced, dlm, ...others } = rest;
  return {
    ...others,
    network: { ...machine.network, neighbours: null },
    dlm: dlm && { ...dlm, lockspaces: dlm.lockspaces.map(withoutGlocks) },
    cib: pacemaker?.cib,
    corosync: corosync?.settings,
    daemons: Object.values(processes).flatMap(({ pid, state, daemon }) => (daemon ? `${pid} ${state}` : [])),
  };
}

function isNamedIn(inode: Inode, path: string): boolean {
  if (inode.kind !== 'directory') return inode.kind === 'file' && inode.content.includes(path);
  return Object.entries(inode.entries).some(([name, each]) => !JOB_DEFINITIONS.test(name) && isNamedIn(each, path));
}

function isConfigured({ root, pacemaker }: Machine, path: string): boolean {
  const etc = entryOf(root.entries, 'etc');
  const isInEtc = !path.startsWith('/var/log/') && etc !== undefined && isNamedIn(etc, path);
  return isInEtc || JSON.stringify(pacemaker?.cib ?? null).includes(path);
}

function differsOn(machine: Machine, path: string, before?: Inode, after?: Inode): boolean {
  if (before === after || TIMER_RECORDS.includes(path)) return false;
  const isReplaced = (['kind', 'mode', 'uid', 'gid', 'label'] as const).some((key) => before?.[key] !== after?.[key]);
  if (before && after && isReplaced) return true;

  const inode = before ?? (after as Inode);
  if (inode.kind !== 'directory') {
    if (isEqual({ ...before, mtime: 0 }, { ...after, mtime: 0 })) return false;
    const wasProgram = ((before?.mode ?? 0) & 0o111) !== 0;
    return !SCRATCH.test(path) || wasProgram || isConfigured(machine, path);
  }
  if (isReplaced && (!after || !SCRATCH.test(path))) return true;
  const [old, now] = [before, after].map((each) => (each?.kind === 'directory' ? each.entries : {}));
  return Object.keys({ ...old, ...now }).some((name) =>
    differsOn(machine, `${path}/${name}`, entryOf(old, name), entryOf(now, name)),
  );
}

/** That a timer's service runs is no change yet. */
function isOfTimer({ machines }: World, { kind, machine, facts }: HistoryEntry): boolean {
  const host = entryOf(machines, machine ?? '');
  if (!host || !matchesKind(kind, ['unit.*'])) return false;
  return Object.entries(host.units).some(([unit, { timer }]) => timer && triggeredUnit(host, unit) === facts.unit);
}

/** `start` is the world before the job, and `before` the one that was last compared. */
export function hasChanged(start: World, before: World, after: World): boolean {
  if (newEntries(before, after).some((entry) => !isHousekeeping(start, entry) && !isOfTimer(start, entry))) return true;
  if (!isEqual([before.networks, before.rack, before.faults], [after.networks, after.rack, after.faults])) return true;
  return Object.values(after.machines).some((machine) => {
    const old = entryOf(before.machines, machine.name);
    if (!old || old === machine) return !old;
    return differsOn(old, '', old.root, machine.root) || !isEqual(lastingState(old), lastingState(machine));
  });
}
