import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { kernelLog } from '../../machine/log';
import { addProcess } from '../../machine/systemd/processes';
import { checkEstablished, connect } from '../../network/reach';
import type { DrbdConnection, DrbdDisk, DrbdMetadata, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { deviceNamed, isInUse } from '../devices';
import { type Place, placeOf, writeContent } from '../io';
import { changeDevice } from '../udev';
import { KIB, showGenerations, startGeneration } from './metadata';
import { updateProcDrbd } from './proc';
import {
  connectionsOf,
  deviceName,
  diskState,
  drbd8ConnectionState,
  hasQuorum,
  isDrbd9,
  isFirst,
  keyOf,
  statesOf,
  suspension,
} from './states';

/** One host's end of a DRBD volume's connection to one peer. It can be modified only inside a transaction. */
export interface Side {
  readonly world: World;
  readonly machine: Machine;
  readonly resource: DrbdResource;
  readonly connection: DrbdConnection;
}

export type Attached = Side & { readonly resource: { disk: DrbdDisk } };
export const isAttached = (side: Side | undefined): side is Attached => side?.resource.disk !== undefined;

/** Identifies one end of a DRBD connection in an event's payload. */
export interface Address {
  machine: string;
  resource: string;
  /** The DRBD peer's name; omitted for the resource's first connection. */
  connection?: string;
}

export const addressOf = ({ machine, resource, connection }: Side): Address => ({
  machine: machine.name,
  resource: keyOf(resource),
  ...(!isFirst(resource, connection) && { connection: connection.peerName }),
});
export const timerOf = (side: Side, what: string) => ({
  key: ['drbd', what, ...Object.values(addressOf(side))].join(':'),
  machine: side.machine.name,
});

/** Returns a machine's DRBD volumes, each paired with its first connection. */
export function sidesOn(world: World, machine: Machine | undefined): Side[] {
  if (!machine) return [];
  return Object.values(machine.drbd ?? {}).map((resource) => ({ world, machine, resource, connection: resource }));
}

/** Returns a DRBD volume paired with each of its connections. */
export const sidesPerPeer = (side: Side): Side[] =>
  connectionsOf(side.resource).map((connection) => ({ ...side, connection }));

/**
 * Returns all volumes of the same DRBD resource in order of number, each paired with its connection to the same peer.
 */
export function volumesOf({ world, machine, resource, connection }: Side): Side[] {
  return sidesOn(world, machine)
    .filter((side) => side.resource.name === resource.name)
    .flatMap((side) => sidesPerPeer(side).find((face) => face.connection.peerName === connection.peerName) ?? [])
    .sort((a, b) => (a.resource.volume ?? 0) - (b.resource.volume ?? 0));
}

/** Whether this is the resource's first volume, which logs and runs handlers for the whole resource. */
export const isFirstVolume = (side: Side): boolean =>
  (volumesOf(side)[0] ?? side).resource.volume === side.resource.volume;

export function sideAt(world: World, address: Address): Side | undefined {
  const side = sidesOn(world, world.machines[address.machine]).find(
    ({ resource }) => keyOf(resource) === address.resource,
  );
  if (!side || address.connection === undefined) return side;
  return sidesPerPeer(side).find(({ connection }) => connection.peerName === address.connection);
}

export const lowerOf = ({ world, machine, resource }: Attached): Place | undefined =>
  placeOf(world, machine, resource.disk.device);
export const sizeOf = ({ machine, resource }: Side): number =>
  (deviceNamed(machine, deviceName(resource))?.size ?? 0) / KIB;

/** Whether any volume of the resource is open. */
export function isOpen(side: Side): boolean {
  return volumesOf(side).some(({ machine, resource }) => {
    const device = deviceNamed(machine, deviceName(resource));
    return !!device && isInUse(machine, device);
  });
}

/** Returns the peer that a connection attempt would reach, provided that it is configured to accept this node. */
export function reachablePeer({ world, machine, resource, connection: { link } }: Side): Side | undefined {
  const answer = link && connect(world, machine.name, link.remote.address, link.remote.port, 'tcp');
  if (!link || answer?.kind !== 'connected' || answer.machine === machine.name) return undefined;
  return sidesOn(world, world.machines[answer.machine])
    .filter((other) => other.resource.volume === resource.volume)
    .flatMap(sidesPerPeer)
    .find(
      ({ connection }) =>
        connection.link?.local.port === link.remote.port && connection.link.remote.address === link.local.address,
    );
}

/** Connection tracking lets an open connection through a port that has been closed since. */
function carriesTraffic({ world, machine, connection: { link } }: Side, other: Side): boolean {
  const way = link && checkEstablished(world, machine.name, link.remote.address, link.remote.port);
  return way?.kind === 'connected' && way.machine === other.machine.name;
}

/**
 * Returns the peer's end of a connection that is established and working. Either node may have opened it, so one
 * direction is enough.
 */
export function partnerOf(side: Side): Side | undefined {
  const { peer } = side.connection;
  const other = peer && sideAt(side.world, peer);
  if (!other || other.connection.peer?.session !== peer?.session) return undefined;

  return carriesTraffic(side, other) || carriesTraffic(other, side) ? other : undefined;
}

/** Returns the peers' ends of all working connections of a volume. */
export const partnersOf = (side: Side): Side[] => sidesPerPeer(side).flatMap((face) => partnerOf(face) ?? []);

export const ALERT = 1;

export function drbdLog(
  side: Side,
  about: 'resource' | 'connection' | 'device',
  text: string,
  priority?: number,
): void {
  if (about !== 'device' && !isFirstVolume(side)) return;
  const { world, machine, resource } = side;
  const { name, volume = 0 } = resource;
  const { peerName } = side.connection;
  const device = `${isDrbd9(machine) ? `drbd ${name}/${volume}` : 'block'} ${deviceName(resource)}`;
  const who =
    about === 'device' ? device : `drbd ${name}${about === 'connection' && isDrbd9(machine) ? ` ${peerName}` : ''}`;
  kernelLog(world, machine.name, `${who}: ${text}`, priority);
}

export function logThreadExit(side: Side, thread: 'receiver' | 'worker'): void {
  const name = isDrbd9(side.machine) ? `${thread} thread` : `drbd_${thread[0]}_${side.resource.name}`;
  drbdLog(side, thread === 'worker' ? 'resource' : 'connection', `Terminating ${name}`);
}

/**
 * Runs a DRBD handler through drbdadm, outside any service, as the kernel does. Returns false if the handler is not
 * configured.
 */
export function callHandler(side: Side, handler: string): boolean {
  const { world, machine, resource } = side;
  drbdLog(side, 'connection', `helper command: /sbin/drbdadm ${handler}`);
  if (!entryOf(resource.options, handler)) return false;
  const argv = ['/usr/sbin/drbdadm', handler, keyOf(resource)];
  const unit = '-.slice';
  const helper = machine.processes[addProcess(world, machine, { command: argv.join(' '), unit, ppid: 2 })];
  if (helper)
    helper.execute = {
      unit,
      argv,
      env: { HOME: '/', PATH: '/usr/sbin:/usr/bin', DRBD_PEER: side.connection.peerName },
      cwd: '/',
      user: 'root',
    };
  return true;
}

function saveMetadata({ world, machine, resource: { disk } }: Side): void {
  if (disk)
    writeContent(
      placeOf(world, machine, disk.metaDevice),
      { ...structuredClone(plain(disk.meta)), kind: 'drbd' },
      disk.metaOffset,
    );
}

/**
 * Logs DRBD state changes and returns whether there were any. `passing` holds transient states that appear only in the
 * log.
 */
export function logStates(side: Side, passing: Record<string, string> = {}): boolean {
  const { machine, resource, connection } = side;
  const states = {
    ...statesOf(resource, connection),
    ...(!isDrbd9(machine) && { conn: drbd8ConnectionState(resource), repl: 'Off' }),
    ...passing,
  };
  const { logged } = connection;
  const differing = Object.entries(states).filter(([name, state]) => entryOf(logged, name) !== state);
  if (differing.length === 0) return false;
  connection.logged = states;
  // States shared by several volumes or connections are logged only by the first of them.
  const toldElsewhere = [
    ...(isFirstVolume(side) ? [] : ['role', 'conn', 'peer']),
    ...(isFirst(resource, connection) ? [] : ['role', 'disk']),
  ];
  const changed = differing.filter(([name]) => !toldElsewhere.includes(name));
  if (changed.length === 0) return true;
  const first = changed[0]?.[0];
  const about = first === 'role' ? 'resource' : first === 'conn' || first === 'peer' ? 'connection' : 'device';
  const text = changed.map(([name, state]) => `${name}( ${entryOf(logged, name)} -> ${state} ) `).join('');
  drbdLog(side, about, isDrbd9(machine) ? text.trimEnd() : text);
  return true;
}

/** Starts a new data generation because a peer misses changes, and logs that. */
export function diverge(side: Side, meta: DrbdMetadata): void {
  if (meta.base) return;

  startGeneration(side.world, meta);
  const text = isDrbd9(side.machine)
    ? `new current UUID: ${meta.current}`
    : `new current UUID ${showGenerations(meta)}`;
  drbdLog(side, 'device', text);
}

function publishOwn(side: Side): void {
  const { world, machine, resource } = side;
  const { disk, peer, role } = resource;
  const disks = [disk];
  for (const face of sidesPerPeer(side)) {
    const other = partnerOf(face)?.resource;
    if (other) Object.assign(face.connection.peer ?? {}, { role: other.role, disk: diskState(other) });
    disks.push(other?.disk);
  }
  if (resource.others) resource.wasQuorate = hasQuorum(resource);
  // A DRBD 8 primary that has the only disk starts a new data generation as soon as it could write.
  const writesAlone = role === 'Primary' && (!peer || peer.disk === 'Diskless') && suspension(resource) === 'no';
  if (disk?.meta.state === 'UpToDate' && writesAlone && !isDrbd9(machine)) diverge(side, disk.meta);
  const good = disks.find((each) => each?.meta.state === 'UpToDate');
  if (role === 'Secondary') delete resource.exposed;
  else if (good) resource.exposed = good.meta.current;
  saveMetadata(side);
  const known = disks.find(Boolean);
  const size = known ? (known.meta.size ?? known.room) : sizeOf(side);
  if (sidesPerPeer(side).filter((face) => logStates(face)).length > 0 || size !== sizeOf(side))
    changeDevice(world, machine, deviceName(resource), {
      size: size * KIB,
      below: disk ? [...new Set([disk.device, disk.metaDevice])] : [],
    });
  updateProcDrbd(world, machine);
}

/**
 * Propagates a DRBD state change to the peers, the on-disk metadata, the log, udev and /proc. Call it after every
 * change.
 */
export function publish(side: Side): void {
  for (const volume of volumesOf(side)) for (const each of [volume, ...partnersOf(volume)]) publishOwn(each);
}
