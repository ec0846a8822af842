import { setEntry } from '../../kernel/records';
import { listen } from '../../network/sockets';
import type { DrbdConnection, DrbdDisk, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { readContent, writeContent } from '../io';
import { addDevices, removeDevices } from '../udev';
import { closeConnection, handshake, listensAt, standAlone, updateConnectionTimers } from './connection';
import type { Outcome } from './denials';
import { JUST_CREATED, layoutOf, markSynchronized, startGeneration } from './metadata';
import { changeOptions } from './peer-options';
import { updateProcDrbd } from './proc';
import { scheduleProgress, startResync, startVerify } from './resync';
import { demote } from './roles';
import {
  type Attached,
  drbdLog,
  isAttached,
  isOpen,
  logStates,
  logThreadExit,
  lowerOf,
  partnerOf,
  partnersOf,
  publish,
  type Side,
  sidesPerPeer,
  sizeOf,
  volumesOf,
} from './side';
import {
  allowsTwoPrimaries,
  connectionsOf,
  deviceName,
  diskState,
  hasGoodData,
  isDrbd9,
  isPeerOutdated,
  keyOf,
  setPeerOutdated,
  statesOf,
  usesFencing,
} from './states';

const DRBD_MAJOR = 147;

/** Whether a connected DRBD peer is unresponsive. Most requests need the peer's agreement and then block. */
export const hasUnresponsivePeer = (side: Side): boolean =>
  sidesPerPeer(side).some((face) => face.connection.peer && !partnerOf(face));

export function create(
  world: World,
  machine: Machine,
  given: Pick<DrbdResource, 'name' | 'volume' | 'minor' | 'peerName'>,
): Side {
  const resource: DrbdResource = {
    ...given,
    role: 'Secondary',
    options: {},
    counters: { sent: 0, received: 0, written: 0, read: 0 },
    logged: {},
  };
  const { name, minor, volume = 0 } = resource;
  const key = keyOf(resource);
  const sibling = Object.values(machine.drbd ?? {}).find((each) => each.name === name);
  resource.role = sibling?.role ?? resource.role;
  resource.logged = statesOf(resource);
  machine.drbd ??= {};
  setEntry(machine.drbd, key, resource);
  addDevices(world, machine, [
    {
      name: deviceName(resource),
      type: 'disk',
      major: DRBD_MAJOR,
      minor,
      size: 0,
      backing: { driver: 'drbd', resource: key },
      below: [],
      links: [`drbd/by-res/${name}/${volume}`],
    },
  ]);
  return { world, machine, resource, connection: resource };
}

const knowsPeersOutdated = (resource: DrbdResource) =>
  connectionsOf(resource).every((connection) => connection.isPeerClient || isPeerOutdated(resource, connection));

export function attach(side: Side, disk: DrbdDisk): Outcome {
  const { resource } = side;
  const { meta } = disk;
  // A diskless device that a peer serves keeps its size.
  if (Math.max(meta.size ?? 0, hasGoodData(resource) ? sizeOf(side) : 0) > disk.room) return 'tooSmall';
  if (resource.exposed && resource.exposed !== meta.current && !hasGoodData(resource)) return 'otherData';
  // With fencing configured, an attaching disk is only Consistent unless its peers are known to be outdated.
  if (meta.state === 'UpToDate' || meta.state === 'Consistent')
    meta.state = usesFencing(resource) && !knowsPeersOutdated({ ...resource, disk }) ? 'Consistent' : 'UpToDate';
  if (resource.exposed && resource.exposed !== meta.current) meta.state = 'Inconsistent';
  resource.disk = disk;
  for (const face of sidesPerPeer(side)) {
    const other = partnerOf(face);
    if (other) handshake(face, other);
  }
}

export function dropDisk(side: Side): void {
  if (side.resource.disk) {
    const { outOfSync } = side.resource.disk.meta;
    logStates(side, { disk: isDrbd9(side.machine) ? 'Detaching' : 'Failed' });
    drbdLog(
      side,
      'device',
      `${outOfSync} KB (${Math.ceil(outOfSync / 4)} bits) marked out-of-sync by on disk bit-map.`,
    );
  }
  delete side.resource.disk;
  for (const { connection } of [...sidesPerPeer(side), ...partnersOf(side)]) delete connection.sync;
}

/** Whether a primary would lose its only UpToDate data if this node's disk were detached. */
function holdsLastGoodData({ resource }: Side): boolean {
  const peers = connectionsOf(resource).map(({ peer }) => peer);
  return (
    [resource, ...peers].some((each) => each?.role === 'Primary') && !peers.some((peer) => peer?.disk === 'UpToDate')
  );
}

export function detach(side: Side): Outcome {
  return holdsLastGoodData(side) ? 'noGoodData' : dropDisk(side);
}

export function connect(side: Side, link: NonNullable<DrbdConnection['link']>): Outcome {
  const { machine, resource, connection } = side;
  if (link.discardsData && resource.role === 'Primary') return 'primaryDiscards';
  if (allowsTwoPrimaries(resource) && (resource.options.protocol ?? 'C') !== 'C') return 'needsProtocolC';
  if (connection.link) return isDrbd9(machine) ? 'hasLink' : 'addressTaken';
  const isListening = listensAt(side, link.local);
  if (!isListening && !listen(machine, { protocol: 'tcp', ...link.local, process: '', pid: 0, unit: null }))
    return 'addressTaken';
  connection.link = link;
  // Reusing the socket triggers no network change event, so start the connection attempt explicitly.
  if (isListening) updateConnectionTimers(side.world);
}

export function setOptions(side: Side, options: DrbdResource['options']): void {
  changeOptions(side, options);
  // Peers that have failed to authenticate may succeed now.
  if (connectionsOf(side.resource).some(({ link, peer }) => link && !peer)) updateConnectionTimers(side.world);
}

/** Whether this node is a primary whose only UpToDate disk is that of this connection's peer. */
function dependsOnPeer({ resource, connection }: Side): boolean {
  const rest = connectionsOf(resource).filter(({ peerName }) => peerName !== connection.peerName);
  return (
    resource.role === 'Primary' &&
    diskState(resource) !== 'UpToDate' &&
    connection.peer?.disk === 'UpToDate' &&
    !rest.some(({ peer }) => peer?.disk === 'UpToDate')
  );
}

/** Disconnects from a DRBD peer in order. A secondary that parts from a primary becomes Outdated; in DRBD 8.4, only with fencing. */
export function disconnect(side: Side): Outcome {
  const other = partnerOf(side);
  const both = other ? [side, other] : [];
  if (both.some(dependsOnPeer)) return 'noGoodData';
  const primary = both.find(({ resource }) => resource.role === 'Primary');
  const secondary = both.filter(isAttached).find(({ resource }) => resource.role === 'Secondary');
  if (primary && secondary && (usesFencing(side.resource) || isDrbd9(side.machine))) {
    setPeerOutdated(primary.resource, primary.connection, true);
    const { meta } = secondary.resource.disk;
    if (meta.state === 'UpToDate') meta.state = 'Outdated';
  }
  standAlone(side);
  if (other) closeConnection(other);
}

/** Closes a connection without asking the peer, which takes it for lost (`disconnect --force`). */
export function disconnectByForce(side: Side): Outcome {
  const other = partnerOf(side);
  standAlone(side);
  if (other) closeConnection(other, true);
}

export function down(side: Side): Outcome {
  const { world, machine } = side;
  if (isOpen(side)) return 'open';
  const volumes = volumesOf(side);
  demote(side);
  publish(side);
  for (const face of volumes.flatMap(sidesPerPeer)) {
    const denial = disconnect(face);
    if (denial) return denial;
  }
  for (const volume of volumes) dropDisk(volume);
  publish(side);
  logThreadExit(volumes[0] ?? side, 'worker');
  removeDevices(
    world,
    machine,
    volumes.map(({ resource }) => deviceName(resource)),
  );
  for (const { resource } of volumes) delete machine.drbd?.[keyOf(resource)];
  updateProcDrbd(world, machine);
}

export function outdate({ resource }: Side): Outcome {
  const { disk, role } = resource;
  if (!disk) return 'diskless';
  if (connectionsOf(resource).some(({ peer }) => peer)) return 'connected';
  if (role === 'Primary') return 'noGoodData';
  if (disk.meta.state !== 'Inconsistent') disk.meta.state = 'Outdated';
}

/** Marks a replica as Inconsistent, so that it gets a full resync (`drbdadm invalidate`). */
export function invalidate(asked: Side | undefined): Outcome {
  if (!asked) return 'noConnection';
  const side = [asked, ...sidesPerPeer(asked)].find(({ connection }) => connection.peer?.disk === 'UpToDate') ?? asked;
  if (!isAttached(side)) return 'noLocalDisk';
  const { role, disk } = side.resource;
  const other = partnerOf(side);
  if (side.connection.sync) return 'resyncing';
  if (other ? diskState(other.resource) !== 'UpToDate' : role === 'Primary') return 'noGoodData';
  if (isAttached(other)) startResync(other, side, sizeOf(side));
  else Object.assign(disk.meta, { state: 'Inconsistent', outOfSync: sizeOf(side) });
}

export function verify(side: Side): Outcome {
  const other = partnerOf(side);
  if (!other) return 'noConnection';
  if (!side.resource.options['verify-alg']) return 'noAlgorithm';
  if (!isAttached(side) || !isAttached(other)) return side.resource.disk ? 'noRemoteDisk' : 'noLocalDisk';
  return side.connection.sync ? 'resyncing' : startVerify(side, other);
}

export function pauseResync(side: Side, pauses: boolean): Outcome {
  const other = partnerOf(side);
  if (!other || !side.connection.sync?.state.startsWith('Sync')) return pauses ? 'noConnection' : 'notPaused';
  if ((side.connection.sync.pausedBy === 'user') === pauses) return pauses ? 'paused' : 'notPaused';
  for (const each of [side, other]) {
    const { sync } = each.connection;
    if (sync && pauses) sync.pausedBy = each === side ? 'user' : 'peer';
    else delete sync?.pausedBy;
    scheduleProgress(each);
  }
}

/** A simulated write carries its whole file system to the peer, which hides that the disks differed. */
function noteUncopied(sides: readonly Attached[]): void {
  const uuids = sides.map((each) => readContent(lowerOf(each), 'filesystem')?.signature.uuid);
  if (new Set(uuids).size < 2) return;

  for (const [at, { resource }] of sides.entries()) {
    const uuid = uuids[at];
    if (uuid) resource.disk.meta.uncopied = uuid;
  }
}

/**
 * Starts a new data generation. With `clearsBitmap`, newly created replicas are declared identical and skip the initial
 * resync.
 */
export function newGeneration(side: Side, clearsBitmap: boolean): Outcome {
  if (!isAttached(side)) return 'diskless';
  const { meta } = side.resource.disk;
  const others = partnersOf(side).flatMap(({ resource }) => resource.disk?.meta ?? []);
  const skipsResync =
    clearsBitmap && others.length > 0 && [meta, ...others].every(({ current }) => current === JUST_CREATED);
  if (connectionsOf(side.resource).some(({ link }) => link) && !skipsResync) return 'notAlone';
  startGeneration(side.world, meta);
  for (const other of others) markSynchronized(meta, other);
  if (clearsBitmap) meta.outOfSync = 0;
  if (skipsResync) noteUncopied([side, ...partnersOf(side)].filter(isAttached));
}

/**
 * Grows a DRBD volume to the size of its smallest backing device, and moves internal metadata to the devices' new ends.
 */
export function resize(side: Side): Outcome {
  const faces = sidesPerPeer(side).filter(({ connection }) => !connection.isPeerClient);
  const all = [side, ...faces.map(partnerOf)];
  if (all.includes(undefined)) return 'noConnection';
  if (!all.every(isAttached)) return 'diskless';
  if (faces.some(({ connection }) => connection.sync)) return 'resizeInResync';
  const source = all.find(({ resource }) => resource.role === 'Primary');
  if (!source) return 'resizeWithoutPrimary';
  const old = sizeOf(side);
  for (const each of all) {
    const { disk } = each.resource;
    const lower = lowerOf(each);
    if (!lower) return 'noLower';
    const { room, metaOffset } = layoutOf(lower.device, disk.metaDevice);
    if (room < old) return 'tooSmall';
    if (metaOffset !== disk.metaOffset) writeContent(lower, null, disk.metaOffset);
    Object.assign(disk, { room, metaOffset });
  }
  const size = Math.min(...all.map(({ resource }) => resource.disk.room));
  for (const { resource } of all) resource.disk.meta.size = size;
  for (const face of size > old ? sidesPerPeer(source).filter(isAttached) : []) {
    const target = partnerOf(face);
    if (isAttached(target)) startResync(face, target, size - old);
  }
}
