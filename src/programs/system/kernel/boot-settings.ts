import { peekInode, readFileIfThere, writeFile } from '../../../machine/files';
import { noticeNotSimulated } from '../../../machine/support-notice';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** Packages provide these folders, and nothing here reads what is put into them. */
const UNREAD_FOLDERS = [
  '/etc/cron.daily',
  '/etc/cron.hourly',
  '/etc/cron.monthly',
  '/etc/cron.weekly',
  '/etc/dracut.conf.d',
  '/etc/modprobe.d',
  '/etc/security/limits.d',
  '/etc/sysconfig/network-scripts',
  '/etc/udev/rules.d',
];

function filesIn(machine: Machine, path: string): string[] {
  const folder = peekInode(machine, path);
  return folder?.kind === 'directory'
    ? Object.keys(folder.entries)
        .sort()
        .map((name) => `${path}/${name}`)
    : [];
}

/** Sets the kernel's parameters from sysctl.d and sysctl.conf, as systemd-sysctl does at boot. */
export function applySysctl(world: World, machine: Machine): void {
  const dropIns = ['/usr/lib/sysctl.d', '/etc/sysctl.d'].flatMap((folder) => filesIn(machine, folder));
  for (const file of [...dropIns.filter((path) => path.endsWith('.conf')), '/etc/sysctl.conf'])
    for (const [, name = '', value] of (readFileIfThere(machine, file) ?? '').matchAll(
      /^[ \t]*-?([\w./-]+) *= *(.*?) *$/gm,
    )) {
      const path = `/proc/sys/${name.includes('/') ? name : name.replaceAll('.', '/')}`;
      const setting = peekInode(machine, path);
      if (setting?.kind === 'file') writeFile(machine, path, `${value}\n`, { time: world.epoch + world.now });
      else noticeNotSimulated(world, machine.name, `${name} in ${file}`);
    }
}

/** Reports the administrator's files that a real boot would act on. */
export function reportUnreadFiles(world: World, machine: Machine): void {
  for (const path of [...UNREAD_FOLDERS.flatMap((folder) => filesIn(machine, folder)), '/etc/security/limits.conf'])
    if (/^[ \t]*[^#\s]/m.test(readFileIfThere(machine, path) ?? '')) noticeNotSimulated(world, machine.name, path);
}
