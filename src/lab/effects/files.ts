/** Files are too many to list, so their effects come from comparing two trees. */
import { entryOf } from '../../kernel/records';
import { findGroup, findUser } from '../../machine/accounts';
import { peekInode } from '../../machine/files';
import { labelOf } from '../../machine/selinux/labels';
import { isUnder } from '../../storage/mounts';
import type { Inode } from '../../world/file';
import type { Machine } from '../../world/machine';
import { sizeText } from '../grading/state/entries';
import type { Effect, Reading } from './fact';
import { byKey, differences, stored } from './readings';

/** What the kernel, daemons and tools write for themselves. */
export const BOOKKEEPING = [
  /^\/(proc|sys|dev|run|var\/(cache|spool\/(mail|postfix)))$/,
  /^\/var\/lib\/(pacemaker\/(cib|pengine|cores)|corosync|pcsd|dnf|rpm|nfs|rsyslog|systemd|NetworkManager|chrony)$/,
  /^\/etc\/(lvm\/(archive|backup)|target\/backup|(passwd|group|g?shadow)-|mtab)$/,
  /\/(\.\w+_history|\.viminfo|\.lesshst|\.targetcli|\.[^/]+\.swp|sh-np\.[\d.]+)$/,
];

/** What programs write while they are used. */
const BY_PRODUCT =
  /^\/var\/(log\/[^/]+|lib\/(mysql|pgsql\/data))\/|^\/var\/lib\/heartbeat(\/trace_ra(\/|$)|$)|\/\.ssh(\/known_hosts(\.old)?)?$/;

/** Packages bring hundreds of these, and nobody edits them. */
const PACKAGED = /^\/usr\/(s?bin|libexec|share(?!\/nginx)|lib\/(firewalld|ocf\/resource\.d\/(heartbeat|pacemaker)))\//;

const ASPECT = / (content|mode|owner|group|label|link|size)$/;

export const pathIn = (key: string): string => key.slice('file '.length).replace(ASPECT, '');

const inodeAt = (machine: Machine, path: string) => peekInode(machine, path, { follow: false });

export function* fileReadings(machine: Machine, path: string, withLabel = true): Iterable<Reading> {
  const inode = inodeAt(machine, path);
  if (!inode) return;

  const key = `file ${path}`;
  yield stored(key, true);
  if (inode.kind === 'symlink') {
    yield stored(`${key} link`, inode.target);
    return;
  }

  if (inode.kind === 'file' && !path.startsWith('/var/log/'))
    yield inode.size === undefined
      ? stored(`${key} content`, inode.content)
      : stored(`${key} size`, sizeText(inode.size / 2 ** 20));
  yield stored(`${key} mode`, inode.mode.toString(8));
  yield stored(`${key} owner`, findUser(machine, inode.uid)?.name ?? String(inode.uid));
  yield stored(`${key} group`, findGroup(machine, inode.gid)?.name ?? String(inode.gid));
  if (withLabel) yield stored(`${key} label`, labelOf(machine, path) ?? false);
}

const entriesIn = (inode: Inode | undefined) => (inode?.kind === 'directory' ? inode.entries : undefined);

const hasSameAccess = (one: Inode, other: Inode) =>
  one.mode === other.mode && one.uid === other.uid && one.gid === other.gid && one.label === other.label;

/** Worlds share what is unchanged, so this visits little more than the changes. */
function* changedPaths(path: string, before: Inode | undefined, after: Inode | undefined): Iterable<string> {
  if (before === after || BOOKKEEPING.some((pattern) => pattern.test(path))) return;

  const old = entriesIn(before);
  const present = entriesIn(after);
  if (!(before && after && old && present && hasSameAccess(before, after))) yield path || '/';

  for (const name of Object.keys({ ...old, ...present }))
    if (entryOf(old, name) !== entryOf(present, name))
      yield* changedPaths(`${path}/${name}`, entryOf(old, name), entryOf(present, name));
}

export function fileEffects(before: Machine, after: Machine): Effect[] {
  const mountPoints = new Set([before, after].flatMap(({ mounts = [] }) => mounts.map(({ target }) => target)));
  const paths = new Set([
    ...changedPaths('', before.root, after.root),
    ...[...mountPoints].flatMap((path) => [...changedPaths(path, inodeAt(before, path), inodeAt(after, path))]),
  ]);

  return [...paths].flatMap((path) => {
    const old = inodeAt(before, path);
    const present = inodeAt(after, path);
    if (before.packages !== after.packages && !(old && present) && PACKAGED.test(path)) return [];

    const readingsOn = (machine: Machine) => byKey(fileReadings(machine, path, old?.label !== present?.label));
    const effects = differences(after.name, readingsOn(before), readingsOn(after));
    // Whether a file is there after a reboot depends on its mount.
    const isMounted = [...mountPoints].some((directory) => isUnder(path, directory));
    return effects.map((effect) => ({
      ...effect,
      isDetail: BY_PRODUCT.test(path),
      ...(isMounted && { boot: undefined }),
    }));
  });
}
