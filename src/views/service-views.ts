import { divergedFrom } from '../analysis/facts/drbd';
import type { DrbdResource } from '../world/drbd';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { DrbdView, MachineDetails, QdeviceView } from './machine-details';

function drbdView(world: World, name: string, volume: DrbdResource): DrbdView {
  const connections = [volume, ...(volume.others ?? [])];
  const { sync, peer } = connections.find((each) => each.sync?.state === 'SyncTarget') ?? {};
  const peers = connections.flatMap((each) => each.peer?.machine ?? []);
  return {
    name,
    role: volume.role,
    disk: volume.disk?.meta.state ?? 'Diskless',
    peers,
    isStandAlone: connections.every(({ link }) => !link),
    hasDiverged: divergedFrom(world, volume).length > 0,
    sync:
      sync && peer
        ? {
            from: peer.machine,
            percent: Math.floor(100 * (1 - sync.left / Math.max(1, sync.total))),
            isPaused: sync.pausedBy !== undefined,
          }
        : null,
  };
}

function qdeviceView({ link, castVote, settings }: NonNullable<Machine['qdevice']>): QdeviceView {
  const isConnected = link.state === 'connected' && link.cutSince === null;
  return { algorithm: settings.algorithm, state: !isConnected ? 'disconnected' : castVote ? 'vote' : 'no-vote' };
}

/** The state of a machine's DRBD volumes, quorum device client and booth daemons. */
export function serviceViews(world: World, machine: Machine): Pick<MachineDetails, 'drbd' | 'qdevice' | 'leases'> {
  const { drbd, qdevice, booth } = machine;
  const leases = booth?.flatMap(({ tickets }) =>
    tickets.map(({ rules, lease, isLost }) => ({ ticket: rules.name, site: isLost ? null : lease.leader })),
  );
  return {
    ...(drbd && { drbd: Object.entries(drbd).map(([name, volume]) => drbdView(world, name, volume)) }),
    ...(qdevice && { qdevice: qdeviceView(qdevice) }),
    ...(booth?.length && { leases }),
  };
}
