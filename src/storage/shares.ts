import { normalizePath } from '../machine/files';
import { walk } from '../machine/walk';
import type { Machine } from '../world/machine';
import type { NfsCall, NfsMount } from '../world/nfs';

/** If a path is on an NFS mount, returns that volume and the path relative to its root. */
export function shareAt(machine: Machine, path: string): { volume: string; nfs: NfsMount; path: string } | undefined {
  const at = machine.volumes && walk(machine, path, { look: true });
  // A directory that is missing locally may exist on the server, so try the parent directory.
  if (at === 'ENOENT' && path !== '') return shareAt(machine, path.replace(/[^/]*\/*$/, ''));
  if (typeof at !== 'object') return undefined;
  const { graft, volume } = at.on;
  if (!graft?.volume || !volume?.nfs) return undefined;
  return {
    volume: graft.volume,
    nfs: volume.nfs,
    path: normalizePath(`${graft.path}/${at.path.slice(graft.target.length)}`),
  };
}

const CALLS: readonly NfsCall[] = ['lookup', 'open', 'lock'];

export function isHeldBack(nfs: NfsMount | undefined, call: NfsCall): boolean {
  return nfs?.holds !== undefined && CALLS.indexOf(call) >= CALLS.indexOf(nfs.holds);
}
