/** What a cluster exports for writing from a node's own disk, so that clients' files stay behind when it moves. */
import { configurationOf, type Service } from '../../analysis/judge/services';
import { exists, realPath, volumeAt } from '../../machine/files';
import { ETAB, linesOf } from '../../servers/nfs/state';
import { isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import { childNamed } from '../../xml/walk';
import type { LocalExport } from './storage-view';

/** NFSv4's root is left out if it only leads to other exports. */
function writableLocalPaths(machine: Machine): string[] {
  const all = linesOf(machine, ETAB).map((line) => ({
    path: line.split(/\s/)[0] ?? '',
    isWritable: /[(,]rw[,)]/.test(line),
    isRoot: /[(,]fsid=(0|root)[,)]/.test(line),
  }));
  const leadsOn = (root: string) => all.some(({ path }) => path !== root && isUnder(path, root));

  // A failed volume has no directories, so a path into it leads to no volume either.
  const isLocal = (path: string) => exists(machine, path) && !volumeAt(machine, path);

  const local = all.filter(({ path, isWritable, isRoot }) => isWritable && isLocal(path) && !(isRoot && leadsOn(path)));
  return [...new Set(local.map(({ path }) => path))].sort();
}

const hasExportOf = (machine: Machine, { primitives }: Service, path: string): boolean =>
  primitives.some(
    ({ type, parameters: { directory = '' } }) =>
      type === 'exportfs' &&
      directory.split(/\s+/).some((each) => exists(machine, each) && realPath(machine, each) === path),
  );

/** It takes the exports of /etc/exports along. */
const hasServer = ({ primitives }: Service): boolean =>
  primitives.some(({ type }) => type === 'nfsserver' || type === 'nfs-server');

export function localExportsOn(machine: Machine): LocalExport[] {
  const cib = machine.nfsd && machine.pacemaker?.cib;
  const configuration = cib && childNamed(cib, 'configuration');
  if (!configuration) return [];

  const services = configurationOf(configuration).services.filter(({ kind }) => kind === 'single');
  return writableLocalPaths(machine).flatMap((path) => {
    const service = services.find((each) => hasExportOf(machine, each, path)) ?? services.find(hasServer);
    return service ? { service: service.id, machine: machine.name, path } : [];
  });
}
