// The storage for guests that all nodes see: the folder /srv/shared and the disk /dev/shared.
import { execFileSync } from 'node:child_process';
import { mkdirSync, openSync } from 'node:fs';
import { basename, join } from 'node:path';
import { system } from '../processes';
import type { Workspace } from '../workspace';

const runsGuests = ({ root }: Workspace) => basename(root) === 'guests';

export function createSharedStorage(workspace: Workspace, nodes: readonly string[]): void {
  if (!runsGuests(workspace)) return;
  const path = (name: string) => join(workspace.scratch, name);

  // libvirt tells shared file systems by their type, and this is one that needs no kernel module.
  for (const folder of ['files', 'shared']) mkdirSync(path(folder));
  system('bindfs', ['-o', 'subtype=glusterfs', path('files'), path('shared')]);

  system('truncate', ['--size=64M', path('disk')]);
  const loop = execFileSync('losetup', ['--find', '--show', path('disk')], { encoding: 'utf8' }).trim();
  // A loop device that is detached while it is open lasts until this process ends, however that happens.
  openSync(loop, 'r');
  system('losetup', ['--detach', loop]);
  // Locks belong to a device file, so with one for each node they are as local as on a SAN.
  for (const node of nodes) system('cp', ['--archive', loop, path(`disk-${node}`)]);
}

/** The options of systemd-nspawn that give a node this storage. */
export function sharedStorageOptions(workspace: Workspace, node: string): string[] {
  if (!runsGuests(workspace)) return [];
  return [`--bind=${workspace.scratch}/shared:/srv/shared`, `--bind=${workspace.scratch}/disk-${node}:/dev/shared`];
}
