/** Makes a lab's set-up look long past: what it did stays, but nothing lists it as the latest change. */
import { entryOf } from '../../kernel/records';
import { changeDirectory, mapEntries, mapRecord, withFields } from '../../simulation/migration/systems';
import type { Directory, Inode } from '../../world/file';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Trace } from '../format/schema';

const WARNING = 4;

/** These tell who changed what. A server's own log tells what goes wrong, and stays. */
const CHANGE_LOGS = /^(messages|syslog|secure|auth\.log|cron|pacemaker|cluster|corosync|pcsd|dnf.*|yum.*|apt|dpkg.*)$/;
const COMPLAINT = /\t(warning|error|crit): /;

/** Their times change by themselves. */
const LIVE = /^\/(dev|proc|run|sys|var\/(lib|log))$/;

const CHECKPOINTS = { 'var/lib/pacemaker/cib': /^cib-\d+\.raw/, 'var/lib/pacemaker/pengine': /\.bz2$/ };

/** The copies that tools make before they write, which differ from the present file by just the last change. */
const BACKUPS = {
  'etc/firewalld': /\.old$/,
  'etc/firewalld/zones': /\.old$/,
  'etc/firewalld/services': /\.old$/,
  'etc/lvm/archive': /\.vg$/,
  'etc/target/backup': /^saveconfig/,
};

const childOf = (inode: Inode | undefined, name: string) =>
  inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;

function withoutFiles(root: Directory, patterns: Readonly<Record<string, RegExp>>): Directory {
  const without = (pattern: RegExp) => (directory: Directory) => ({
    ...directory,
    entries: Object.fromEntries(Object.entries(directory.entries).filter(([name]) => !pattern.test(name))),
  });

  return Object.entries(patterns).reduce(
    (changed, [path, pattern]) => changeDirectory(changed, path.split('/'), without(pattern)),
    root,
  );
}

/** A new file gets the time of its directory. */
function withOldTimes<Node extends Inode>(inode: Node, old: Inode | undefined, inherited: number, path = ''): Node {
  if (inode === old || LIVE.test(path)) return inode;

  const mtime = Math.min(inode.mtime, old?.mtime ?? inherited);
  const below =
    inode.kind === 'directory'
      ? mapEntries(inode, (child, name) => withOldTimes(child, childOf(old, name), mtime, `${path}/${name}`))
      : inode;
  return withFields<Inode>(below, { mtime }) as Node;
}

function withoutNewLines(inode: Inode, old: Inode | undefined, isKept: (line: string) => boolean): Inode {
  if (inode.kind === 'directory')
    return mapEntries(inode, (child, name) => withoutNewLines(child, childOf(old, name), isKept));
  if (inode.kind !== 'file' || inode === old) return inode;

  const oldLines = new Set(old?.kind === 'file' ? old.content.split('\n') : []);
  const lines = inode.content.split('\n').filter((line) => line === '' || oldLines.has(line) || isKept(line));
  return withFields(inode, { content: lines.join('\n') });
}

/** Warnings, errors and the kernel's messages are symptoms, which students are meant to read. */
function withQuietLogs(machine: Machine, old: Machine | undefined, since: number): Machine {
  const symptoms = machine.log.filter(
    ({ time, priority, identifier }) => time > since && (priority <= WARNING || identifier === 'kernel'),
  );
  const isKept = (line: string) => COMPLAINT.test(line) || symptoms.some(({ message }) => line.endsWith(message));
  const oldLogs = childOf(childOf(old?.root, 'var'), 'log');

  const root = changeDirectory(machine.root, ['var', 'log'], (logs) =>
    mapEntries(logs, (log, name) =>
      CHANGE_LOGS.test(name) ? withoutNewLines(log, childOf(oldLogs, name), isKept) : log,
    ),
  );
  return { ...machine, root, log: [...machine.log.filter(({ time }) => time <= since), ...symptoms] };
}

/** `world` without these traces of what has happened since `base`. */
export function aged(base: World, world: World, traces: readonly Trace[]): World {
  const machines = mapRecord(world.machines, (present, name) => {
    const old = entryOf(base.machines, name);
    const machine = traces.includes('logs') ? withQuietLogs(present, old, base.now) : present;

    let { root } = machine;
    if (traces.includes('checkpoints')) root = withoutFiles(root, CHECKPOINTS);
    if (traces.includes('backups')) root = withoutFiles(root, BACKUPS);
    if (traces.includes('times') && old) root = withOldTimes(root, old.root, old.root.mtime);
    return withFields(machine, { root });
  });

  return withFields(world, { machines });
}
