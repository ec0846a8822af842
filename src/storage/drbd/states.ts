import { profileOf } from '../../machine/distribution/profile';
import type { DiskState, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';

/** Whether the machine's module is DRBD 9; otherwise it is 8.4. */
export const isDrbd9 = (machine: Machine): boolean => profileOf(machine).drbd.version.startsWith('9.');

export const deviceName = ({ minor }: { readonly minor: number }): string => `drbd${minor}`;
export const diskState = ({ disk }: DrbdResource): DiskState => disk?.meta.state ?? 'Diskless';
export const hasGoodData = (resource: DrbdResource): boolean =>
  diskState(resource) === 'UpToDate' || resource.peer?.disk === 'UpToDate';
export const usesFencing = ({ options: { fencing = 'dont-care' } }: DrbdResource): boolean => fencing !== 'dont-care';
export const allowsTwoPrimaries = ({ options }: DrbdResource): boolean => options['allow-two-primaries'] === 'yes';

/** One of two is no majority, unless the other has left in good order. */
export const hasQuorum = ({ options: { quorum = 'off' }, peer, disk }: DrbdResource): boolean =>
  quorum === 'off' || quorum === '1' || !!peer || !!disk?.meta.peerOutdated;

/** Why requests wait. */
export function suspension(resource: DrbdResource): 'no' | 'fencing' | 'quorum' {
  const {
    role,
    fencing,
    options: { fencing: policy, 'on-no-quorum': onNoQuorum },
  } = resource;
  if (role === 'Secondary') return 'no';
  if (fencing && policy === 'resource-and-stonith') return 'fencing';
  return hasQuorum(resource) || onNoQuorum === 'io-error' ? 'no' : 'quorum';
}

/** All states of a resource, by the names that the kernel's log has for them. */
export function statesOf(resource: DrbdResource) {
  const { role, link, peer, sync, disk } = resource;
  return {
    role,
    conn: peer ? 'Connected' : link ? 'Connecting' : 'StandAlone',
    peer: peer?.role ?? 'Unknown',
    disk: diskState(resource),
    pdsk: peer?.disk ?? (disk?.meta.peerOutdated ? 'Outdated' : 'DUnknown'),
    repl: sync?.pausedBy ? `Paused${sync.state.slice(0, 5)}` : (sync?.state ?? (peer ? 'Established' : 'Off')),
  };
}

/** DRBD 8 has one state for connection and replication. */
export function oldConnectionState(resource: DrbdResource): string {
  const { conn, repl } = statesOf(resource);
  return resource.sync ? repl : conn.replace('Connecting', 'WFConnection');
}
