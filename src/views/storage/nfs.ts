/** The NFS server on top of a machine's mounts, and its clients' mounts. */
import { entryOf } from '../../kernel/records';
import { isReadOnly } from '../../programs/storage/filesystems/device';
import { ETAB, linesOf } from '../../servers/nfs/state';
import { isUnder, mountOf, mountTable } from '../../storage/mounts';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import { writerDemand } from './demand';
import { holderOf } from './sessions';
import type { StackLayer } from './storage-view';

/** It rests on the mounts and directories that it exports from. */
export function exportLayers(machine: Machine, layers: readonly StackLayer[]): StackLayer[] {
  const { name, nfsd } = machine;
  if (!nfsd) return [];

  const paths = linesOf(machine, ETAB).map((line) => line.split(/\s/)[0] ?? '');
  const mounts = layers.filter(
    ({ kind, path }) => (kind === 'mount' || kind === 'directory') && paths.some((each) => isUnder(each, path)),
  );
  const [first] = mounts;
  if (!first) return [];

  const isInGrace = nfsd.awaited.length > 0 || nfsd.awaitsLocks;
  return [
    {
      id: `${name} nfsd`,
      machine: name,
      kind: 'export',
      name: 'NFS',
      path: first.path,
      state: isInGrace ? 'waiting' : first.state,
      obstacle: isInGrace ? 'grace' : first.obstacle,
      below: mounts.map(({ id }) => id),
      disks: [...new Set(mounts.flatMap(({ disks }) => disks))],
    },
  ];
}

/** A server that holds back only lock requests still takes writes. */
function conditionOf({ failure, nfs }: Volume, isWritten: boolean): Pick<StackLayer, 'state' | 'obstacle' | 'flow'> {
  if (failure === 'ESTALE') return { state: 'unusable', obstacle: 'stale-handle', flow: 'failed' };
  if (failure === 'EIO') return { state: 'unusable', obstacle: 'io-error', flow: 'failed' };
  if (nfs?.holds === 'lookup') return { state: 'waiting', obstacle: 'no-server', flow: 'queued' };
  if (nfs?.holds === 'open') return { state: 'waiting', obstacle: 'grace', flow: 'queued' };
  return { state: 'used', flow: isWritten && !failure ? 'writes' : 'idle' };
}

export function shareLayers(machines: readonly Machine[], machine: Machine): StackLayer[] {
  return (machine.mounts ?? []).flatMap(({ target, volume: device }) => {
    const volume = entryOf(machine.volumes, device ?? '');
    if (!volume?.nfs || volume.nfs.within !== undefined) return [];

    const { address, served } = volume.nfs;
    const mount = mountOf(mountTable(machine), target);
    const isWritten = !(mount && isReadOnly(mount)) && writerDemand(machine) === 'writes';

    return {
      id: `${machine.name} share ${device} ${target}`,
      machine: machine.name,
      kind: 'share' as const,
      name: target,
      path: target,
      ...conditionOf(volume, isWritten),
      below: [],
      disks: [],
      source: { address, server: holderOf(machines, address)?.name ?? served?.machine ?? '' },
    };
  });
}
