/** Where the directories that NFS clients have mounted lie: on a shared volume, or on a server's own disk. */
import { COROSYNC_CONF } from '../../corosync/config';
import { exists, peekInode, volumeAt } from '../../machine/files';
import { mountOf, mountTable } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import { latestFiles } from './contents';
import type { StackLayer } from './storage-view';

export interface Served {
  readonly machine: string;
  readonly path: string;
}

/** Those of the cluster's nodes. NFSv4's root is left out, since it only leads to the exports. */
export function servedBy(machines: readonly Machine[]): Served[] {
  const isNode = (name: string) => machines.some((each) => each.name === name && exists(each, COROSYNC_CONF));

  return machines
    .flatMap(({ volumes = {} }) => Object.values(volumes).flatMap(({ nfs }) => nfs?.served ?? []))
    .filter(({ machine, path }) => path !== '/' && isNode(machine));
}

function filesIn(machine: Machine, path: string): string[] {
  const inode = peekInode(machine, path);
  return inode?.kind === 'directory' ? latestFiles(inode) : [];
}

/** A mount that clients use gets its files. */
export function withServedFiles(machine: Machine, layer: StackLayer, served: readonly Served[]): StackLayer {
  if (layer.kind !== 'mount' || layer.obstacle) return layer;

  const directory = served.find(({ path }) => mountOf(mountTable(machine), path)?.target === layer.path);
  return directory ? { ...layer, files: filesIn(machine, directory.path) } : layer;
}

/** Those on a cluster node's own disk: where it serves them now, or where files have stayed behind. */
export function directoryLayers(machine: Machine, served: readonly Served[]): StackLayer[] {
  const paths = machine.corosync ? [...new Set(served.map(({ path }) => path))] : [];

  return paths.flatMap((path) => {
    // A failed volume has no directories, so a path into it leads to no volume either.
    if (volumeAt(machine, path) || !exists(machine, path)) return [];

    const isServing =
      machine.nfsd !== undefined && served.some((each) => each.machine === machine.name && each.path === path);
    const files = filesIn(machine, path);
    if (!isServing && files.length === 0) return [];

    return {
      id: `${machine.name} directory ${path}`,
      machine: machine.name,
      kind: 'directory',
      name: path,
      path,
      state: isServing ? 'used' : 'present',
      below: [],
      disks: [],
      files,
    };
  });
}
