import { profileOf } from '../../machine/distribution/profile';
import type { DiskState, DrbdConnection, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';

/** Whether the machine's module is DRBD 9; otherwise it is 8.4. */
export const isDrbd9 = (machine: Machine): boolean => profileOf(machine).drbd.version.startsWith('9.');

export const deviceName = ({ minor }: { readonly minor: number }): string => `drbd${minor}`;
/** Returns a DRBD volume's key in `machine.drbd`. */
export const keyOf = ({ name, volume }: Pick<DrbdResource, 'name' | 'volume'>): string =>
  volume ? `${name}/${volume}` : name;
export const connectionsOf = (resource: DrbdResource): DrbdConnection[] => [resource, ...(resource.others ?? [])];
export const isFirst = (resource: DrbdResource, { peerName }: DrbdConnection): boolean =>
  peerName === resource.peerName;
export const diskState = ({ disk }: DrbdResource): DiskState => disk?.meta.state ?? 'Diskless';
export const hasGoodData = (resource: DrbdResource): boolean =>
  diskState(resource) === 'UpToDate' || connectionsOf(resource).some(({ peer }) => peer?.disk === 'UpToDate');
export const usesFencing = ({ options: { fencing = 'dont-care' } }: DrbdResource): boolean => fencing !== 'dont-care';
/** With protocol A, a write is confirmed as soon as it is in the send buffer. */
export const isAsynchronous = ({ options }: DrbdResource): boolean => options.protocol === 'A';
export const allowsTwoPrimaries = ({ options }: DrbdResource): boolean => options['allow-two-primaries'] === 'yes';

export function isPeerOutdated(resource: DrbdResource, connection: DrbdConnection): boolean {
  const meta = resource.disk?.meta;
  return !!(isFirst(resource, connection) ? meta?.peerOutdated : meta?.othersOutdated?.includes(connection.peerName));
}

export function setPeerOutdated(resource: DrbdResource, connection: DrbdConnection, isOutdated: boolean): void {
  const meta = resource.disk?.meta;
  if (!meta) return;
  if (!isFirst(resource, connection)) {
    const rest = (meta.othersOutdated ?? []).filter((name) => name !== connection.peerName);
    meta.othersOutdated = isOutdated ? [...rest, connection.peerName] : rest;
  } else if (isOutdated) meta.peerOutdated = true;
  else delete meta.peerOutdated;
}

/**
 * Whether a DRBD resource has quorum. Nodes with a disk vote, but absent ones don't count if all are outdated.
 * Diskless nodes break ties, but only to keep existing quorum, so that a stale replica cannot gain it with their help.
 */
export function hasQuorum(resource: DrbdResource): boolean {
  const { quorum = 'off' } = resource.options;
  if (quorum === 'off') return true;

  // A lost node may have formed a partition with the outdated ones.
  const isAnyLost = connectionsOf(resource).some(
    (connection) => !connection.peer && !connection.isPeerClient && !isPeerOutdated(resource, connection),
  );
  const hosts = [
    { isClient: !!resource.isClient, isPresent: true },
    ...connectionsOf(resource)
      .filter((connection) => connection.peer || connection.isPeerClient || isAnyLost)
      .map(({ peer, isPeerClient }) => ({ isClient: !!isPeerClient, isPresent: !!peer })),
  ];
  const count = (areClients: boolean) => {
    const all = hosts.filter(({ isClient }) => isClient === areClients);
    return { all: all.length, present: all.filter(({ isPresent }) => isPresent).length };
  };
  const [voters, clients] = [count(false), count(true)];
  const needed =
    quorum === 'majority' ? Math.floor(voters.all / 2) + 1 : Math.min(voters.all, Number(quorum) || voters.all);
  const isTied = quorum === 'majority' && 2 * voters.present === voters.all;
  return voters.present >= needed || (isTied && !!resource.wasQuorate && 2 * clients.present > clients.all);
}

/** Returns the reason why I/O on a DRBD resource is suspended, or `no`. */
export function suspension(resource: DrbdResource): 'no' | 'fencing' | 'quorum' {
  const {
    role,
    options: { fencing: policy, 'on-no-quorum': onNoQuorum },
  } = resource;
  if (role === 'Secondary') return 'no';
  if (policy === 'resource-and-stonith' && connectionsOf(resource).some(({ fencing }) => fencing)) return 'fencing';
  return hasQuorum(resource) || onNoQuorum === 'io-error' ? 'no' : 'quorum';
}

/** Returns the states of a DRBD volume and one of its connections, under the names used in the kernel log. */
export function statesOf(resource: DrbdResource, connection: DrbdConnection = resource) {
  const { link, peer, sync } = connection;
  return {
    role: resource.role,
    conn: peer ? 'Connected' : link ? 'Connecting' : 'StandAlone',
    peer: peer?.role ?? 'Unknown',
    disk: diskState(resource),
    pdsk: peer?.disk ?? (isPeerOutdated(resource, connection) ? 'Outdated' : 'DUnknown'),
    repl: sync?.pausedBy ? `Paused${sync.state.slice(0, 5)}` : (sync?.state ?? (peer ? 'Established' : 'Off')),
  };
}

/** Returns DRBD 8's connection state, which combines the connection and replication states of DRBD 9. */
export function drbd8ConnectionState(resource: DrbdResource): string {
  const { conn, repl } = statesOf(resource);
  return resource.sync ? repl : conn.replace('Connecting', 'WFConnection');
}
