/** A machine's volumes, mounts, NFS exports and iSCSI targets. */
import { lvmFacts } from '../../../analysis/facts/lvm';
import { pathOf } from '../../../analysis/facts/meaning';
import { entryOf } from '../../../kernel/records';
import { peekInode, readFileIfThere } from '../../../machine/files';
import { lioOf } from '../../../servers/lio/state';
import { type Export, readExports, spelledOut } from '../../../servers/nfs/exports';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { type Entries, prefixed, sizeText } from './entries';

export function* volumeEntries(machine: Machine, world: World): Entries {
  for (const [vg, { lvs, pvs }] of Object.entries(lvmFacts({ world, machine }).vgs)) {
    yield [`volume ${vg} disks`, String(pvs.length)];
    for (const [lv, { filesystem, mib, filesystemMib }] of Object.entries(lvs)) {
      yield [`volume ${vg}/${lv} size`, sizeText(filesystemMib || mib)];
      yield [`volume ${vg}/${lv} filesystem`, filesystem || false];
    }
  }
}

export function* mountEntries(machine: Machine): Entries {
  for (const { target, volume, readOnly } of machine.mounts ?? []) {
    const { type = 'bind', nfs } = entryOf(machine.volumes, volume ?? '') ?? {};
    yield [`mount ${target}`, type];
    yield [`mount ${target} read-only`, readOnly === true];
    // Only these sources have the same name on every machine and after every boot.
    const mapping = entryOf(machine.devices, volume ?? '')?.mapping;
    if (mapping !== undefined) yield [`mount ${target} source`, pathOf(`/dev/mapper/${mapping}`)];
    if (nfs) yield [`mount ${target} server`, nfs.address];
  }
}

/** A client with its access, and the options that aren't defaults. */
function clientText(entry: Export): string {
  const defaults = spelledOut({ ...entry, options: [] });
  const options = spelledOut(entry).filter((option) => option === 'ro' || !defaults.includes(option));
  return `${entry.client}(${[...new Set(options.filter((option) => !option.includes('subtree')))].join()})`;
}

function* exportsIn(machine: Machine, paths: readonly string[], when: string): Entries {
  const entries = paths.flatMap((path) => readExports(readFileIfThere(machine, path) ?? '', path).entries);
  for (const [path, alike] of Map.groupBy(entries, (entry) => entry.path))
    yield [`export ${path}${when}`, alike.map(clientText).sort().join(' ')];
}

export function* exportEntries(machine: Machine): Entries {
  const folder = peekInode(machine, '/etc/exports.d');
  const names = Object.keys(folder?.kind === 'directory' ? folder.entries : {});
  const files = names.flatMap((name) => (name.endsWith('.exports') ? `/etc/exports.d/${name}` : []));
  if (machine.nfsd) yield* exportsIn(machine, ['/var/lib/nfs/etab'], '');
  yield* exportsIn(machine, ['/etc/exports', ...files], ' permanent');
}

/** Students choose the names of their backstores. */
export function* targetEntries(machine: Machine): Entries {
  const { targets, backstores } = lioOf(machine);
  for (const { wwn, groups } of targets) {
    const key = `target ${wwn}`;
    yield [key, true];
    for (const { luns, acls, portals, attributes, auth } of groups) {
      for (const { index, backstore } of luns)
        yield [
          `${key} lun ${index} size`,
          sizeText((backstores.find(({ id }) => id === backstore)?.size ?? 0) / 2 ** 20),
        ];
      for (const { address, port } of portals)
        if (address !== '0.0.0.0') yield [`${key} portal ${address}:${port}`, true];
      yield* prefixed(key, Object.entries({ ...attributes, ...auth }));
      for (const acl of acls) {
        const access = acl.luns.length === 0 ? 'no LUN' : acl.luns.some(({ readOnly }) => readOnly) ? 'ro' : 'rw';
        yield [`${key} acl ${acl.wwn}`, access];
        yield* prefixed(`${key} acl ${acl.wwn}`, Object.entries(acl.auth));
      }
    }
  }
}
