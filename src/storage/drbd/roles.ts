import { fencePeer } from './connection';
import type { Denial, Outcome } from './denials';
import { startGeneration } from './metadata';
import { startResync } from './resync';
import {
  type Attached,
  drbdLog,
  isAttached,
  isOpen,
  partnerOf,
  partnersOf,
  type Side,
  sidesPerPeer,
  volumesOf,
} from './side';
import {
  allowsTwoPrimaries,
  connectionsOf,
  diskState,
  hasGoodData,
  hasQuorum,
  setPeerOutdated,
  statesOf,
  usesFencing,
} from './states';

/** Finds a peer whose disk state is unknown, and which might therefore be using its own replica. */
const unfencedPeer = (side: Side) =>
  sidesPerPeer(side).find(
    ({ resource, connection }) => !connection.isPeerClient && statesOf(resource, connection).pdsk === 'DUnknown',
  );

function volumeDenial(side: Side): Denial | undefined {
  const { resource } = side;
  const partners = partnersOf(side);
  // Include the roles reported through a third node, which may be connected to a primary that this node cannot reach.
  const heardOf = [
    ...connectionsOf(resource).map(({ peer }) => peer?.role),
    ...partners.flatMap(partnersOf).flatMap((far) => (far.machine.name === side.machine.name ? [] : far.resource.role)),
  ];
  if (heardOf.includes('Primary') && !allowsTwoPrimaries(resource)) return 'twoPrimaries';
  if (partners.some(isOpen) && !allowsTwoPrimaries(resource)) return 'refusedByPeer';
  if (!hasGoodData(resource)) return 'noGoodData';
  if (!hasQuorum(resource)) return 'noQuorum';
  return usesFencing(resource) && unfencedPeer(side) ? 'peerNotOutdated' : undefined;
}

/** Returns the reason why a DRBD resource cannot be promoted, if any. Has no side effects. */
export const promotionDenial = (side: Side): Denial | undefined => volumesOf(side).map(volumeDenial).find(Boolean);

/** Runs the fence-peer handler if an unfenced peer is the only obstacle to promotion. */
function fenceFirst(side: Side, denial: Denial): Outcome {
  const face = unfencedPeer(side);
  if (!face || (denial !== 'peerNotOutdated' && diskState(side.resource) !== 'Consistent')) return denial;
  const [leader = face] = volumesOf(face);
  if (!leader.connection.fencing) fencePeer(leader);
  if (leader.connection.fencing === 'running') return 'blocked';
  for (const { connection } of volumesOf(face)) delete connection.fencing;
  return denial;
}

function forceUpToDate(side: Attached): void {
  const { world, resource } = side;
  const { meta } = side.resource.disk;
  drbdLog(side, 'resource', 'Forced to consider local data as UpToDate!', 4);
  meta.state = 'UpToDate';
  startGeneration(world, meta);
  const outdates = usesFencing(resource) || !hasQuorum(resource);
  for (const face of sidesPerPeer(side).filter(isAttached)) {
    const other = partnerOf(face);
    if (isAttached(other)) startResync(face, other);
    else if (outdates && !face.connection.isPeerClient) setPeerOutdated(resource, face.connection, true);
  }
}

/** Promotes a DRBD resource. Either all of its volumes become primary or none does. */
export function promote(side: Side, isForced = false): Outcome {
  const volumes = volumesOf(side);
  for (const { resource } of volumes) delete resource.isAutoPromoted;
  if (side.resource.role === 'Primary') return;
  const denials = volumes.map((volume) => ({ volume, denial: volumeDenial(volume) }));
  for (const { volume, denial } of denials) {
    if (denial === 'twoPrimaries' || denial === 'refusedByPeer' || (denial && !volume.resource.disk)) return denial;
    if (denial && !isForced) return fenceFirst(volume, denial);
  }
  for (const { resource } of volumes) resource.role = 'Primary';
  for (const { volume, denial } of denials) if (denial && isAttached(volume)) forceUpToDate(volume);
}

export function demote(side: Side): Outcome {
  if (side.resource.role === 'Primary' && isOpen(side)) return 'open';
  for (const { resource } of volumesOf(side)) {
    resource.role = 'Secondary';
    delete resource.isAutoPromoted;
    delete resource.behind;
    for (const connection of connectionsOf(resource)) delete connection.fencing;
  }
}
