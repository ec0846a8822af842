import { plain } from '../../kernel/plain';
import { kernelLog } from '../../machine/log';
import { addProcess } from '../../machine/systemd/processes';
import { connect } from '../../network/reach';
import type { DrbdDisk, DrbdResource } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { deviceNamed, isInUse } from '../devices';
import { type Place, placeOf, writeContent } from '../io';
import { changeDevice } from '../udev';
import { diverge, KIB } from './metadata';
import { showProc } from './proc';
import { deviceName, diskState, isDrbd9, oldConnectionState, statesOf } from './states';

/** One of the two sides of a resource. Changing it needs drafts. */
export interface Side {
  readonly world: World;
  readonly machine: Machine;
  readonly resource: DrbdResource;
}

export type Attached = Side & { readonly resource: { disk: DrbdDisk } };
export const isAttached = (side: Side | undefined): side is Attached => side?.resource.disk !== undefined;

/** A side as events name it. */
export interface Address {
  machine: string;
  resource: string;
}

export const addressOf = ({ machine, resource }: Side): Address => ({ machine: machine.name, resource: resource.name });
export const timerOf = ({ machine, resource }: Side, what: string) => ({
  key: `drbd:${what}:${machine.name}:${resource.name}`,
  machine: machine.name,
});

export function sidesOn(world: World, machine: Machine | undefined): Side[] {
  return machine ? Object.values(machine.drbd ?? {}).map((resource) => ({ world, machine, resource })) : [];
}

export function sideAt(world: World, address: Address): Side | undefined {
  return sidesOn(world, world.machines[address.machine]).find(({ resource }) => resource.name === address.resource);
}

export const lowerOf = ({ world, machine, resource }: Attached): Place | undefined =>
  placeOf(world, machine, resource.disk.device);
export const sizeOf = ({ machine, resource }: Side): number =>
  (deviceNamed(machine, deviceName(resource))?.size ?? 0) / KIB;

export function isOpen({ machine, resource }: Side): boolean {
  const device = deviceNamed(machine, deviceName(resource));
  return !!device && isInUse(machine, device);
}

/** Who answers this side's call, and expects it. */
export function dial({ world, machine, resource: { link } }: Side): Side | undefined {
  const answer = link && connect(world, machine.name, link.remote.address, link.remote.port, 'tcp');
  if (!link || answer?.kind !== 'connected' || answer.machine === machine.name) return undefined;
  return sidesOn(world, world.machines[answer.machine]).find(
    ({ resource }) =>
      resource.link?.local.port === link.remote.port && resource.link.remote.address === link.local.address,
  );
}

/** The other side, while the connection really stands. Either may have opened it, so one open firewall is enough. */
export function partnerOf(side: Side): Side | undefined {
  const { peer } = side.resource;
  const other = peer && sideAt(side.world, peer);
  return other && other.resource.peer?.session === peer?.session && (dial(side) || dial(other)) ? other : undefined;
}

export const ALERT = 1;

export function say(
  { world, machine, resource }: Side,
  about: 'resource' | 'connection' | 'device',
  text: string,
  priority?: number,
): void {
  const { name, peerName } = resource;
  const device = `${isDrbd9(machine) ? `drbd ${name}/0` : 'block'} ${deviceName(resource)}`;
  const who =
    about === 'device' ? device : `drbd ${name}${about === 'connection' && isDrbd9(machine) ? ` ${peerName}` : ''}`;
  kernelLog(world, machine.name, `${who}: ${text}`, priority);
}

export function endThread(side: Side, thread: 'receiver' | 'worker'): void {
  const name = isDrbd9(side.machine) ? `${thread} thread` : `drbd_${thread[0]}_${side.resource.name}`;
  say(side, thread === 'worker' ? 'resource' : 'connection', `Terminating ${name}`);
}

/** The kernel runs a handler by way of drbdadm, in no unit. False: none is configured. */
export function callHandler(side: Side, handler: string): boolean {
  const { world, machine, resource } = side;
  say(side, 'connection', `helper command: /sbin/drbdadm ${handler}`);
  if (!resource.options[handler]) return false;
  const argv = ['/usr/sbin/drbdadm', handler, resource.name];
  const unit = '-.slice';
  const helper = machine.processes[addProcess(world, machine, { command: argv.join(' '), unit, ppid: 2 })];
  if (helper) helper.execute = { unit, argv, env: { HOME: '/', PATH: '/usr/sbin:/usr/bin' }, cwd: '/', user: 'root' };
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

/** `passing`: states on the way, which only the log sees. False: none has changed. */
export function logStates(side: Side, passing: Record<string, string> = {}): boolean {
  const { machine, resource } = side;
  const states = {
    ...statesOf(resource),
    ...(!isDrbd9(machine) && { conn: oldConnectionState(resource), repl: 'Off' }),
    ...passing,
  };
  const changed = Object.entries(states).filter(([name, state]) => resource.logged[name] !== state);
  if (changed.length === 0) return false;
  const first = changed[0]?.[0];
  const about = first === 'role' ? 'resource' : first === 'conn' || first === 'peer' ? 'connection' : 'device';
  const text = changed.map(([name, state]) => `${name}( ${resource.logged[name]} -> ${state} ) `).join('');
  say(side, about, isDrbd9(machine) ? text.trimEnd() : text);
  resource.logged = states;
  return true;
}

function publishOwn(side: Side, other: Side | undefined): void {
  const { world, machine, resource } = side;
  const { disk, peer, role } = resource;
  if (peer && other) Object.assign(peer, { role: other.resource.role, disk: diskState(other.resource) });
  // DRBD 8 doesn't wait for the first write.
  if (disk?.meta.state === 'UpToDate' && role === 'Primary' && !peer && !isDrbd9(machine)) diverge(world, disk.meta);
  const good = [disk, other?.resource.disk].find((each) => each?.meta.state === 'UpToDate');
  if (role === 'Secondary') delete resource.exposed;
  else if (good) resource.exposed = good.meta.current;
  saveMetadata(side);
  const known = disk ?? other?.resource.disk;
  const size = known ? (known.meta.size ?? known.room) : sizeOf(side);
  if (logStates(side) || size !== sizeOf(side))
    changeDevice(world, machine, deviceName(resource), {
      size: size * KIB,
      below: disk ? [...new Set([disk.device, disk.metaDevice])] : [],
    });
  showProc(world, machine);
}

/** Ends every change: the peer, the metadata on the disk, the log, udev and /proc learn of it. */
export function publish(side: Side): void {
  const other = partnerOf(side);
  publishOwn(side, other);
  if (other) publishOwn(other, side);
}
