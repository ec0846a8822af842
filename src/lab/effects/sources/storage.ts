/** A machine's disks, volumes, mounts, exports and DRBD resources. */
import { lvmFacts } from '../../../analysis/facts/lvm';
import { recover } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { peekInode } from '../../../machine/files';
import { devicePath, findDevice, isTag } from '../../../storage/devices';
import { readFstab } from '../../../storage/fstab';
import { Config, ConfigError } from '../../../storage/lvm/config';
import { graftAt, mountTable } from '../../../storage/mounts';
import type { Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import { sizeText } from '../../grading/state/entries';
import { exportEntries, mountEntries, volumeEntries } from '../../grading/state/storage';
import { allStored, paired, stored } from '../readings';
import type { Source } from './source';

/** As lsblk shows it. A DRBD device is a little smaller than its disk. */
const diskSize = (mib: number) => (mib >= 1 && mib < 1024 ? `${Number(mib.toFixed(1))}M` : sizeText(mib));

export const disks: Source = {
  topics: ['disk'],
  inputs: ({ devices }) => [devices],
  *read({ devices = {} }) {
    for (const device of Object.values(devices)) {
      if (device.type === 'lvm') continue;

      const key = `disk ${devicePath(device)}`;
      yield { key, now: diskSize(device.size / 2 ** 20) };
      const format = device.signature?.type ?? false;
      // What is on a DRBD device can be read only while it is Primary, and the resource stands for its metadata.
      yield { key: `${key} format`, now: format, isDetail: device.name.startsWith('drbd') || format === 'drbd' };
      yield { key: `${key} table`, now: device.table?.scheme ?? false };
      if (device.type === 'mpath') yield { key: `${key} paths`, now: String(device.below.length) };
    }
  },
};

export const volumes: Source = {
  topics: ['volume'],
  paths: ['/etc/lvm/devices'],
  readsDisks: true,
  isReadable: (machine) => recover(ConfigError, false, () => !!new Config(machine)),
  inputs: (machine) => [peekInode(machine, '/etc/lvm')],
  *read(machine, world) {
    if (!machine.devices) return;
    yield* allStored(volumeEntries(machine, world));

    for (const [vg, { systemId, shared, lvs }] of Object.entries(lvmFacts({ world, machine }).vgs)) {
      yield stored(`volume ${vg} owner`, systemId || false);
      yield stored(`volume ${vg} shared`, shared);

      for (const [lv, { active, mib, filesystemMib, superblock }] of Object.entries(lvs)) {
        const key = `volume ${vg}/${lv}`;
        yield { key: `${key} active`, now: active };
        if (filesystemMib > 0 && mib - filesystemMib >= 1) yield stored(`${key} unused`, sizeText(mib - filesystemMib));
        if (superblock.locktable) yield stored(`${key} locktable`, String(superblock.locktable));
        if (superblock.journals) yield stored(`${key} journals`, String(superblock.journals));
      }
    }
  },
};

/** The names in a directory of the root file system, whatever is mounted on it. */
function namesBeneath({ root }: Machine, path: string): string[] {
  let inode: Inode | undefined = root;
  for (const name of path.split('/').slice(1))
    inode = inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;
  return inode?.kind === 'directory' ? Object.keys(inode.entries) : [];
}

export const mounts: Source = {
  topics: ['mount', 'ignored'],
  paths: ['/etc/fstab'],
  inputs: (machine) => [machine.mounts, machine.devices],
  *read(machine) {
    const table = mountTable(machine);
    const { entries, unreadable } = readFstab(machine);
    const isSystem = (target: string) => !graftAt(machine, target) && table.some((mount) => mount.target === target);
    const isMissing = (source: string) => (isTag(source) || source.startsWith('/dev/')) && !findDevice(machine, source);
    const entryFor = ({ source, target }: { source: string; target: string }) => {
      const device = findDevice(machine, source);
      return [`mount ${target}`, device ? devicePath(device) : source] as const;
    };

    const mounted = table.filter(({ target }) => !isSystem(target));
    const listed = entries.filter(
      ({ target, options }) => target.startsWith('/') && !isSystem(target) && !options.split(',').includes('noauto'),
    );
    yield* paired(mounted.map(entryFor), listed.filter(({ source }) => !isMissing(source)).map(entryFor));

    for (const { source, target } of listed)
      if (isMissing(source)) yield { key: `mount ${target} missing`, now: source };
    for (const line of unreadable) yield stored(`ignored mount /etc/fstab:${line}`, 'parse error');
    for (const { target } of mounted)
      yield { key: `mount ${target} hides`, now: namesBeneath(machine, target).join(', ') || false };
    for (const [key, now] of mountEntries(machine))
      if (/ (read-only|source|server)$/.test(key)) yield { key, now, isDetail: !key.endsWith('read-only') };
  },
};

export const nfsExports: Source = {
  topics: ['export'],
  paths: ['/etc/exports', '/etc/exports.d', '/var/lib/nfs/etab'],
  inputs: ({ nfsd }) => [nfsd !== undefined],
  read(machine) {
    const entries = [...exportEntries(machine)];
    const permanent = entries.filter(([key]) => key.endsWith(' permanent'));

    return paired(
      entries.filter((entry) => !permanent.includes(entry)),
      permanent.map(([key, value]) => [key.replace(/ permanent$/, ''), value] as const),
    );
  },
};

export const drbdResources: Source = {
  topics: ['drbd'],
  inputs: ({ drbd }) => [drbd],
  *read({ drbd = {} }) {
    for (const [name, { role, disk, link, peer }] of Object.entries(drbd)) {
      const unconnected = link ? 'Connecting' : 'StandAlone';
      yield { key: `drbd ${name} role`, now: role };
      yield { key: `drbd ${name} disk`, now: disk?.meta.state ?? 'Diskless', isAutomatic: true };
      yield { key: `drbd ${name} connection`, now: peer ? 'Connected' : unconnected, isAutomatic: true };
    }
  },
};
