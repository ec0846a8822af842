import { normalizePath } from '../machine/files';
import { walk } from '../machine/walk';
import type { Machine } from '../world/machine';
import type { NfsCall, NfsMount } from '../world/nfs';

/** The mounted share that a path lies on: its volume's name, and the path from its top on. */
export function shareAt(machine: Machine, path: string): { volume: string; nfs: NfsMount; path: string } | undefined {
  const at = machine.volumes && walk(machine, path, { look: true });
  // Only the server knows whether a directory on the way is missing.
  if (at === 'ENOENT') return shareAt(machine, path.replace(/[^/]*\/*$/, ''));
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
