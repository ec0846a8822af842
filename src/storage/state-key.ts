import type { Machine } from '../world/machine';

/** The part of the search's state key for mounts, replicas, sessions and locks. */
export const storageKey = ({ volumes = {}, drbd = {}, iscsi, dlm }: Machine) => [
  Object.entries(volumes).map(([device, { failure, waiting }]) => [device, failure, !!waiting]),
  Object.values(drbd).map(({ role, link, peer, sync, fencing, disk }) => [
    [role, !!link, peer?.role, peer?.disk, sync?.state, fencing],
    disk && [disk.meta.state, disk.meta.peerOutdated, disk.meta.outOfSync > 0, !!disk.meta.base],
  ]),
  iscsi?.sessions.map(({ state, silent }) => [state, silent]),
  Object.values(dlm?.daemon?.peers ?? {}).map(({ state, mergedAt }) => [state, !!mergedAt]),
  dlm?.lockspaces.map(({ members, failed }) => [members, failed]),
];
