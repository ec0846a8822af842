/** Files that matter to a machine's security, and that no trial can judge. */
import { filesBelow } from '../../../machine/file-tree';
import { peekInode, realPath } from '../../../machine/files';
import { publicCopiesOf } from '../../../machine/public-files';
import type { Machine } from '../../../world/machine';

const KEYS = ['/etc/corosync/authkey', '/etc/pacemaker/authkey', '/var/lib/pcsd/known-hosts', '/root/.ssh/id_rsa'];

/** What is in these runs as root by itself, or lets others do so. */
const PLACES = [
  '/etc/rc.local',
  '/etc/rc.d/rc.local',
  '/etc/crontab',
  '/etc/cron.d',
  '/etc/cron.hourly',
  '/etc/cron.daily',
  '/var/spool/cron',
  '/etc/profile.d',
  '/etc/sudoers',
  '/etc/sudoers.d',
];
const UNITS = '/etc/systemd/system';

export const readableKeys = (machine: Machine): string[] => [
  ...new Set(KEYS.flatMap((path) => publicCopiesOf(machine, path))),
];

function contentsAt(machine: Machine, path: string): [path: string, content: string][] {
  const inode = peekInode(machine, path);
  if (inode?.kind === 'file') return [[path, inode.content]];

  return inode ? [...filesBelow(machine, path, () => false)].map(([file, { content }]) => [path + file, content]) : [];
}

/** The boot scripts, scheduled jobs, sudo rules and units with commands of their own, by path. */
export const privilegedFiles = (machine: Machine): ReadonlyMap<string, string> =>
  new Map([
    ...PLACES.flatMap((path) => contentsAt(machine, path)),
    ...contentsAt(machine, UNITS).filter(
      // The links that enable units lead to those of packages too.
      ([path, content]) => /^\s*Exec\w+\s*=/m.test(content) && realPath(machine, path) === path,
    ),
  ]);
