/** Paths through a shared disk: to a node's reservation key, or to its slot for sbd. */
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import { readDisk, slotOf } from '../../../programs/cluster/sbd/disk';
import { findDevice } from '../../../storage/devices';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { DiskView } from '../../disk-view';
import { disksOf, sharedDisksOf } from '../../disks';
import { fencesOf } from '../../fence-view';
import type { PathHop, PathProblem } from './path-view';
import { dangerToData, type Medium, optionOf, plugIn, type Route, refusal, silentFault, weakness } from './route';
import { watchdogFlaw, watchdogHops } from './watchdog';

const disksIn = weakMemoize(disksOf);
const sharedDisksIn = weakMemoize(sharedDisksOf);

const pathsOf = (route: Route): string[] => optionOf(route, 'devices')?.match(/[^\s,]+/g) ?? [];

/** The disks that the device's paths lead to on the asking node. Without any, the agent finds the reserved ones itself. */
function namedDisks(route: Route, world = route.world): DiskView[] {
  const paths = pathsOf(route);
  if (paths.length === 0) return disksIn(world).filter(({ keys }) => keys.length > 0);

  const { from } = route;
  const withBelow = (name: string): string[] => [
    name,
    ...(entryOf(from.devices, name)?.below.flatMap(withBelow) ?? []),
  ];
  const devices = paths
    .flatMap((path) => withBelow(findDevice(from, path)?.name ?? ''))
    .flatMap((name) => entryOf(from.devices, name) ?? []);
  const ids = sharedDisksIn(route.world).flatMap(({ id, isSeenAs }) => (devices.some(isSeenAs) ? id : []));
  return disksIn(world).filter(({ id }) => ids.includes(id));
}

function diskHop(route: Route): PathHop {
  const disks = namedDisks(route).map(({ name, server }) => (server ? `${server}:${name}` : name));
  const paths = pathsOf(route).map((path) => path.replace(/^\/dev\/disk\/[^/]+\//, ''));
  return { kind: 'disk', code: paths.join(' ') || undefined, text: disks.join(', ') || undefined };
}

const keysOn = (disks: readonly DiskView[], machine: string): string[] => [
  ...new Set(disks.flatMap(({ keys }) => keys.flatMap(({ key, owner }) => (owner === machine ? `0x${key}` : [])))),
];

const servedByTarget = (route: Route) =>
  namedDisks(route).some(({ server }) => server === route.target.machine.name)
    ? weakness('disk', route.t.problems.servesDisk(route.target.machine.name))
    : undefined;

/** Without levels, one device's `on` ends an unfencing, and a peer's is preferred. The real fencer does the same. */
function withUnfencingAdvice({ target, t }: Route, text: string): string {
  const rival = target.ways.find(
    ({ level, obstacle, device }) => level === undefined && !obstacle && device && !diskMedium(device.agent),
  );
  return rival ? `${text} ${t.problems.unfencedByOther(rival.id)}` : text;
}

/** A node that is down, or has just been fenced, rightly has no key. */
function missingKey(route: Route): PathProblem | undefined {
  const { world, target, t } = route;
  const { name, pacemaker } = target.machine;
  if (!pacemaker || entryOf(fencesOf(world), name) || keysOn(namedDisks(route), name).length > 0) return undefined;
  return weakness('key', withUnfencingAdvice(route, t.problems.noKey(name)));
}

const reservation: Medium = {
  hops(route) {
    const keyHop = (kind: 'ownKey' | 'key', { name }: Machine): PathHop => {
      const disks = namedDisks(route);
      const keys = keysOn(disks, name);
      if (keys.length > 0) return { kind, code: keys.join(' ') };
      return { kind, text: disks.length > 0 ? route.t.none : route.t.unknown, isIdle: true };
    };
    const victim = route.probe && entryOf(route.world.machines, this.victim(route, route.probe) ?? '');
    return [diskHop(route), keyHop('ownKey', route.from), keyHop('key', victim ?? route.target.machine)];
  },
  places: { device: 'disk', reservation: 'ownKey' },
  victim(route, { before, after }) {
    const { name } = route.target.machine;
    const hasLostKey = (owner: string) =>
      keysOn(namedDisks(route, after), owner).length < keysOn(namedDisks(route, before), owner).length;
    return Object.keys(before.machines).find((owner) => owner !== name && hasLostKey(owner)) ?? name;
  },
  flaw(route, { after }) {
    const { world, target, level, t } = route;
    const { name } = target.machine;
    const disks = namedDisks(route, after);
    const open = disks.find(({ keys }) => !keys.some(({ holdsReservation }) => holdsReservation));
    if (open) return silentFault('disk', withUnfencingAdvice(route, t.problems.unreserved(open.name)));
    const [kept] = keysOn(disks, name);
    if (kept) return silentFault('key', t.problems.keyStays(name, kept));

    const covered = level.flatMap((device) => namedDisks({ ...route, device }));
    const isUsed = ({ users }: DiskView) =>
      users.some(({ machine }) => machine === name) &&
      users.some(({ access }) => access === 'mounted' || access === 'guest');
    const exposed = disksIn(world).find((disk) => !covered.includes(disk) && isUsed(disk));
    if (exposed) return dangerToData('disk', t.problems.otherDisk(exposed.name, name));
    return missingKey(route) ?? servedByTarget(route);
  },
  stateOf(route, { name, power }) {
    const access = namedDisks(route).flatMap(
      ({ users }) => users.find(({ machine }) => machine === name)?.access ?? [],
    );
    if (power !== 'running' || access.length === 0) return undefined;
    if (access.includes('bounced')) return route.t.writes.bounced;
    if (access.every((each) => each === 'refused')) return route.t.writes.refused;
    return access.some((each) => each === 'lost' || each === 'waiting') ? undefined : route.t.writes.allowed;
  },
};

/** Whether a machine's sbd would find a message that ends it. */
function isToldToDie(world: World, machine: Machine): boolean {
  const { disks = [], node = '' } = machine.sbd ?? {};
  return disks.some((path) => {
    const disk = readDisk(world, machine, path);
    return ['reset', 'off', 'crashdump'].includes((disk && slotOf(disk, node)?.message) ?? '');
  });
}

const headersOf = (route: Route) => pathsOf(route).flatMap((path) => readDisk(route.world, route.from, path) ?? []);

function localDisk(route: Route): PathProblem | undefined {
  const { world, from, t } = route;
  const path = pathsOf(route).find((each) => {
    const device = findDevice(from, each);
    const isOwnDisk = device?.type === 'disk' && device.backing.driver !== 'iscsi';
    return isOwnDisk && !sharedDisksIn(world).some(({ isSeenAs }) => isSeenAs(device));
  });
  return path === undefined ? undefined : refusal('disk', t.problems.localDisk(path));
}

const slot: Medium = {
  hops(route) {
    const plug = plugIn(route) ?? '';
    const [message] = headersOf(route).flatMap((disk) => slotOf(disk, plug)?.message ?? []);
    const victim = route.probe && entryOf(route.world.machines, this.victim(route, route.probe) ?? '');
    return [
      diskHop(route),
      { kind: 'slot', code: plug, text: message && route.t.message(message) },
      ...watchdogHops(victim ?? route.target.machine, route.t),
    ];
  },
  places: { device: 'disk', 'sbd-header': 'disk', slot: 'slot' },
  rootCause: localDisk,
  victim({ target }, { before, after }) {
    const isNewlyTold = (machine: Machine) =>
      isToldToDie(after, machine) && !isToldToDie(before, entryOf(before.machines, machine.name) ?? machine);
    return Object.values(after.machines).find(isNewlyTold)?.name ?? target.machine.name;
  },
  flaw(route, { after }) {
    const { target, t } = route;
    const { name, sbd, power } = entryOf(after.machines, target.machine.name) ?? target.machine;
    if (power !== 'running') return undefined;
    if (!sbd) return target.machine.pacemaker ? silentFault('sbd', t.problems.noSbd(name)) : undefined;
    const machine = entryOf(after.machines, name) as Machine;
    if (!isToldToDie(after, machine)) {
      const lost = sbd.disks.filter((path) => !readDisk(after, machine, path)).join(', ');
      return silentFault('sbd', lost ? t.problems.lostDisk(name, lost) : t.problems.unread(name, sbd.disks.join(', ')));
    }

    const msgwait = Math.max(0, ...headersOf(route).map(({ timeouts }) => timeouts.msgwait));
    return watchdogFlaw(target.machine, 'msgwait', msgwait * 1000, t) ?? servedByTarget(route);
  },
};

export function diskMedium(agent: string): Medium | undefined {
  if (agent === 'fence_sbd') return slot;
  return agent === 'fence_scsi' || agent === 'fence_mpath' ? reservation : undefined;
}
