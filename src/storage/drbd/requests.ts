import { listen } from '../../network/sockets';
import type { DrbdDisk, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { writeContent } from '../io';
import { addDevices, removeDevices } from '../udev';
import { fencePeer, losePeer, meet, standAlone } from './connection';
import { converge, diverge, JUST_CREATED, layoutOf } from './metadata';
import { showProc } from './proc';
import { proceed, startResync, startVerify } from './resync';
import { endThread, isAttached, isOpen, logStates, lowerOf, partnerOf, publish, type Side, say, sizeOf } from './side';
import {
  allowsTwoPrimaries,
  deviceName,
  diskState,
  hasGoodData,
  hasQuorum,
  isDrbd9,
  statesOf,
  usesFencing,
} from './states';

/** Why the kernel declines a request: changes of state have negative numbers. */
export const DENIALS = {
  twoPrimaries: [-1, 'Multiple primaries not allowed by config'],
  noGoodData: [-2, 'Need access to UpToDate data'],
  noLocalDisk: [-4, 'Can not resync without local disk'],
  noRemoteDisk: [-5, 'Can not resync without remote disk'],
  connected: [-6, 'Refusing to be Outdated while Connected'],
  peerNotOutdated: [-7, 'Refusing to be Primary while peer is not outdated'],
  resyncing: [-8, 'Can not start OV/resync since it is already active'],
  refusedByPeer: [-10, 'State change was refused by peer node'],
  diskless: [-11, 'Device is diskless, the requested operation requires a disk'],
  open: [-12, 'Device is held open by someone'],
  noAlgorithm: [-14, 'Need a verify algorithm to start online verify'],
  noConnection: [-15, 'Need a connection to start verify or resync'],
  noQuorum: [-25, 'No quorum'],
  addressTaken: [102, 'Local address(port) already in use.'],
  noLower: [104, 'Can not open backing device.'],
  tooSmall: [111, 'Low.dev. smaller than requested DRBD-dev. size.'],
  primaryDiscards: [123, '--discard-my-data not allowed when primary.'],
  hasLink: [125, 'Device has a net-config (use disconnect first)'],
  resizeInResync: [130, 'Resize not allowed during resync.'],
  resizeWithoutPrimary: [131, 'Need one Primary node to resize.'],
  paused: [134, 'Sync-pause flag is already set'],
  notPaused: [135, 'Sync-pause flag is already cleared'],
  otherData: [150, 'Can only attach to the data we lost last (see kernel log).'],
  notAlone: [151, 'Need to be StandAlone'],
  minorTaken: [161, 'Minor or volume exists already (delete it first)'],
} as const;

export type Denial = keyof typeof DENIALS;
/** `blocked`: ask again, as the peer is silent or being fenced. Nothing: it is done, and to be published. */
export type Outcome = Denial | 'blocked' | void;

const DRBD_MAJOR = 147;

/** The peer has to agree to most requests. */
export const isSilent = (side: Side): boolean => !!side.resource.peer && !partnerOf(side);

export function create(world: World, machine: Machine, given: Pick<DrbdResource, 'name' | 'minor' | 'peerName'>): Side {
  const resource: DrbdResource = {
    ...given,
    role: 'Secondary',
    options: {},
    counters: { sent: 0, received: 0, written: 0, read: 0 },
    logged: {},
  };
  const { name, minor } = resource;
  resource.logged = statesOf(resource);
  machine.drbd ??= {};
  machine.drbd[name] = resource;
  addDevices(world, machine, [
    {
      name: deviceName(resource),
      type: 'disk',
      major: DRBD_MAJOR,
      minor,
      size: 0,
      backing: { driver: 'drbd', resource: name },
      below: [],
      links: [`drbd/by-res/${name}/0`],
    },
  ]);
  return { world, machine, resource };
}

export function attach(side: Side, disk: DrbdDisk): Outcome {
  const { resource } = side;
  const { meta } = disk;
  if ((meta.size ?? 0) > disk.room) return 'tooSmall';
  if (resource.exposed && resource.exposed !== meta.current && !hasGoodData(resource)) return 'otherData';
  // With fencing a copy doesn't presume that nothing has happened while it was away.
  if (meta.state === 'UpToDate' || meta.state === 'Consistent')
    meta.state = usesFencing(resource) && !meta.peerOutdated ? 'Consistent' : 'UpToDate';
  if (resource.exposed && resource.exposed !== meta.current) meta.state = 'Inconsistent';
  resource.disk = disk;
  const other = partnerOf(side);
  if (other) meet(side, other);
}

export function dropDisk(side: Side): void {
  if (side.resource.disk) {
    const { outOfSync } = side.resource.disk.meta;
    logStates(side, { disk: isDrbd9(side.machine) ? 'Detaching' : 'Failed' });
    say(side, 'device', `${outOfSync} KB (${Math.ceil(outOfSync / 4)} bits) marked out-of-sync by on disk bit-map.`);
  }
  delete side.resource.disk;
  delete side.resource.sync;
  delete partnerOf(side)?.resource.sync;
}

/** Whether a primary would be left without good data if this side's copy went. */
function isNeeded({ resource: { role, peer } }: Side): boolean {
  return (role === 'Primary' || peer?.role === 'Primary') && peer?.disk !== 'UpToDate';
}

export function detach(side: Side): Outcome {
  return isNeeded(side) ? 'noGoodData' : dropDisk(side);
}

export function connect({ machine, resource }: Side, link: NonNullable<DrbdResource['link']>): Outcome {
  if (link.discardsData && resource.role === 'Primary') return 'primaryDiscards';
  if (resource.link) return isDrbd9(machine) ? 'hasLink' : 'addressTaken';
  if (!listen(machine, { protocol: 'tcp', ...link.local, process: '', pid: 0, unit: null })) return 'addressTaken';
  resource.link = link;
}

/** Who parts from a primary in good order marks its own copy as outdated: DRBD 8 only with fencing. */
export function disconnect(side: Side, isLeaving = false): Outcome {
  const other = partnerOf(side);
  const both = other ? [side.resource, other.resource] : [];
  if (both.some((each) => each.role === 'Primary' && diskState(each) !== 'UpToDate')) return 'noGoodData';
  const [primary, secondary] = ['Primary', 'Secondary'].map(
    (role) => both.find((each) => each.role === role)?.disk?.meta,
  );
  if (primary && secondary && (usesFencing(side.resource) || (isLeaving && isDrbd9(side.machine)))) {
    primary.peerOutdated = true;
    if (secondary.state === 'UpToDate') secondary.state = 'Outdated';
  }
  standAlone(side);
  if (other) losePeer(other);
}

/** What stands against becoming primary. Changes nothing. */
export function promotionDenial(side: Side): Denial | undefined {
  const { resource } = side;
  const other = partnerOf(side);
  if (resource.peer?.role === 'Primary' && !allowsTwoPrimaries(resource)) return 'twoPrimaries';
  if (other && isOpen(other) && !allowsTwoPrimaries(resource)) return 'refusedByPeer';
  if (!hasGoodData(resource)) return 'noGoodData';
  if (!hasQuorum(resource)) return 'noQuorum';
  return usesFencing(resource) && statesOf(resource).pdsk === 'DUnknown' ? 'peerNotOutdated' : undefined;
}

export function promote(side: Side, isForced = false): Outcome {
  const { world, resource } = side;
  delete resource.isAutoPromoted;
  if (resource.role === 'Primary') return;
  const denial = promotionDenial(side);
  if (denial === 'twoPrimaries' || denial === 'refusedByPeer' || (denial && !resource.disk)) return denial;
  if (denial && !isForced) {
    if (resource.peer || (denial !== 'peerNotOutdated' && diskState(resource) !== 'Consistent')) return denial;
    if (!resource.fencing) fencePeer(side);
    if (resource.fencing === 'running') return 'blocked';
    delete resource.fencing;
    return denial;
  }
  resource.role = 'Primary';
  if (!denial || !isAttached(side)) return;
  const { meta } = side.resource.disk;
  say(side, 'resource', 'Forced to consider local data as UpToDate!', 4);
  meta.state = 'UpToDate';
  diverge(world, meta);
  const other = partnerOf(side);
  if (isAttached(other)) startResync(side, other);
  else if (usesFencing(resource) || !hasQuorum(resource)) meta.peerOutdated = true;
}

export function demote(side: Side): Outcome {
  if (side.resource.role === 'Primary' && isOpen(side)) return 'open';
  side.resource.role = 'Secondary';
  delete side.resource.isAutoPromoted;
  delete side.resource.fencing;
}

export function down(side: Side): Outcome {
  const { world, machine, resource } = side;
  if (isOpen(side)) return 'open';
  demote(side);
  publish(side);
  const denial = disconnect(side, true);
  if (denial) return denial;
  dropDisk(side);
  publish(side);
  endThread(side, 'worker');
  removeDevices(world, machine, [deviceName(resource)]);
  delete machine.drbd?.[resource.name];
  showProc(world, machine);
}

export function outdate({ resource: { disk, peer, role } }: Side): Outcome {
  if (!disk) return 'diskless';
  if (peer) return 'connected';
  if (role === 'Primary') return 'noGoodData';
  if (disk.meta.state !== 'Inconsistent') disk.meta.state = 'Outdated';
}

/** Gives up a copy, to have all of it sent again. */
export function invalidate(side: Side | undefined): Outcome {
  if (!side) return 'noConnection';
  if (!isAttached(side)) return 'noLocalDisk';
  const { sync, role, disk } = side.resource;
  const other = partnerOf(side);
  if (sync) return 'resyncing';
  if (other ? diskState(other.resource) !== 'UpToDate' : role === 'Primary') return 'noGoodData';
  if (isAttached(other)) startResync(other, side, sizeOf(side));
  else Object.assign(disk.meta, { state: 'Inconsistent', outOfSync: sizeOf(side) });
}

export function verify(side: Side): Outcome {
  const other = partnerOf(side);
  if (!other) return 'noConnection';
  if (!side.resource.options['verify-alg']) return 'noAlgorithm';
  if (!isAttached(side) || !isAttached(other)) return side.resource.disk ? 'noRemoteDisk' : 'noLocalDisk';
  return side.resource.sync ? 'resyncing' : startVerify(side, other);
}

export function pauseResync(side: Side, pauses: boolean): Outcome {
  const other = partnerOf(side);
  if (!other || !side.resource.sync?.state.startsWith('Sync')) return pauses ? 'noConnection' : 'notPaused';
  if ((side.resource.sync.pausedBy === 'user') === pauses) return pauses ? 'paused' : 'notPaused';
  for (const each of [side, other]) {
    const { sync } = each.resource;
    if (sync && pauses) sync.pausedBy = each === side ? 'user' : 'peer';
    else delete sync?.pausedBy;
    proceed(each);
  }
}

/** With `clearsBitmap`, two fresh copies are declared equal without a first resync. */
export function newGeneration(side: Side, clearsBitmap: boolean): Outcome {
  if (!isAttached(side)) return 'diskless';
  const { meta } = side.resource.disk;
  const other = partnerOf(side)?.resource.disk?.meta;
  const skipsResync = clearsBitmap && meta.current === JUST_CREATED && other?.current === JUST_CREATED;
  if (side.resource.link && !skipsResync) return 'notAlone';
  diverge(side.world, meta);
  if (other) converge(meta, other);
  else if (clearsBitmap) meta.outOfSync = 0;
}

/** Takes up the room that both lower devices have gained. Internal metadata moves to their new ends. */
export function resize(side: Side): Outcome {
  const other = partnerOf(side);
  if (!isAttached(side) || !isAttached(other)) return other ? 'diskless' : 'noConnection';
  if (side.resource.sync) return 'resizeInResync';
  const [source, target] = other.resource.role === 'Primary' ? [other, side] : [side, other];
  if (source.resource.role !== 'Primary') return 'resizeWithoutPrimary';
  const old = sizeOf(side);
  for (const each of [side, other]) {
    const { disk } = each.resource;
    const lower = lowerOf(each);
    if (!lower) return 'noLower';
    const { room, metaOffset } = layoutOf(lower.device, disk.metaDevice);
    if (room < old) return 'tooSmall';
    if (metaOffset !== disk.metaOffset) writeContent(lower, null, disk.metaOffset);
    Object.assign(disk, { room, metaOffset });
  }
  const size = Math.min(side.resource.disk.room, other.resource.disk.room);
  for (const { resource } of [side, other]) resource.disk.meta.size = size;
  if (size > old) startResync(source, target, size - old);
}
