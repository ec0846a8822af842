import { listDirectory, lookup, readFileIfThere } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { Nic } from '../../../../world/network';

/** Configuration directories of the daemon, the later ones overriding the earlier. */
const DIRECTORIES = ['/usr/lib/NetworkManager/conf.d', '/etc/NetworkManager/conf.d'];

/** Whether a setting of NetworkManager.conf that lists devices (`no-auto-default`, `ignore-carrier`) means this one. */
export function listsDevice(machine: Machine, key: string, nic: Nic): boolean {
  let value = '';
  const read = (content: string | undefined) => {
    const found = new RegExp(`^\\s*${key}\\s*=\\s*(.*)$`, 'm').exec(content ?? '')?.[1];
    if (found !== undefined) value = found;
  };
  for (const directory of DIRECTORIES) {
    const inode = lookup(machine, directory);
    if (inode?.kind !== 'directory') continue;
    for (const name of listDirectory(machine, directory)) read(readFileIfThere(machine, `${directory}/${name}`));
  }
  read(readFileIfThere(machine, '/etc/NetworkManager/NetworkManager.conf'));
  return value
    .split(/[,;]/)
    .some((entry) => entry.trim() === '*' || entry.trim() === nic.name || entry.trim() === nic.mac);
}
