/**
 * The state of knet links, which each node derives from replies to its pings. A link changes state a few pings after
 * the network does.
 */
import { cancelEvent, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { plain } from '../kernel/plain';
import { randomInteger } from '../kernel/random';
import { entryOf } from '../kernel/records';
import { isDropped } from '../network/faults';
import { connect, isFilteredBackwards } from '../network/reach';
import { reversed } from '../network/weak-links';
import type { InterfaceSettings, LinkState } from '../world/corosync';
import type { Weakness } from '../world/fault';
import type { World } from '../world/world';
import { areCompatible, canSendFrom } from './compatibility';
import { CHECK_MS } from './heartbeats';
import { corosyncLog } from './journal';
import { applyConnectivity, bringUp, type Connectivity, type PingPhase, takeDown } from './link-timing';
import { type CorosyncMachine, type Daemon, liveDaemons } from './nodes';
import { addressOf } from './ring-addresses';
import { linkNumbers } from './settings';

declare module '../kernel/events' {
  interface EventMap {
    /** Some links of a machine are due to go up or down; see `LinkState.dueAt`. */
    'corosync.links': { machine: string };
    /** Path MTU discovery finishes for links that have just come up. */
    'corosync.pmtud': { machine: string };
  }
}

/** knet's data MTU before and after path MTU discovery, on 1500-byte Ethernet with aes256 and sha256. */
const FIRST_MTU = 469;
const FOUND_MTU = 1397;
const PMTUD_MS = 200;

/** For this long after startup, a daemon is treated as being at the start of its ping interval. */
const FRESH_MS = 1000;

/** Sets up a daemon's links at startup or after a nodelist change. Unchanged links keep their state. */
export function configureLinks(world: World, machine: CorosyncMachine): void {
  const { corosync } = machine;
  const settings = plain(corosync.settings);
  const numbers = linkNumbers(settings);
  const me = settings.nodes.find((node) => node.nodeId === corosync.nodeId);
  const before = corosync.links;
  const links: typeof before = {};
  for (const node of settings.nodes) {
    if (node.nodeId === corosync.nodeId) continue;
    const ofPeer: Record<string, LinkState> = {};
    for (const number of numbers) {
      const localAddress = addressOf(world, machine.name, me?.addresses[number]);
      const remoteAddress = addressOf(world, machine.name, node.addresses[number]);
      if (localAddress === null || remoteAddress === null) continue;
      const kept = before[node.nodeId]?.[number];
      const same = kept && kept.localAddress === localAddress && kept.remoteAddress === remoteAddress;
      ofPeer[number] = same ? kept : newLink(localAddress, remoteAddress);
    }
    links[node.nodeId] = ofPeer;
  }
  corosync.links = links;
}

function newLink(localAddress: string, remoteAddress: string): LinkState {
  return {
    localAddress,
    remoteAddress,
    connected: false,
    passes: false,
    sends: false,
    pingLostAt: null,
    dueAt: null,
    mtu: FIRST_MTU,
    upCount: 0,
    downCount: 0,
  };
}

/** Rechecks connectivity on every link of every live daemon, and schedules state changes for the links affected. */
export function examineLinks(world: World): void {
  const view = plain(world);
  const daemons = liveDaemons(view);
  const byNode = new Map<string, Daemon[]>();
  for (const each of daemons) {
    const id = String(each.corosync.nodeId);
    byNode.set(id, [...(byNode.get(id) ?? []), each]);
  }
  for (const machine of daemons) {
    // A node pings all its links together, so they share one random phase. A daemon that has just started pings at
    // once.
    const fresh = world.now - machine.corosync.startedAt < FRESH_MS;
    let drawn: PingPhase | null = null;
    const moment = () => {
      drawn ??= {
        phase: fresh ? 0 : randomInteger(world, 0, 999) / 1000,
        check: randomInteger(world, 0, (fresh ? CHECK_MS / 4 : CHECK_MS) - 1),
      };
      return drawn;
    };
    for (const [peer, links] of Object.entries(machine.corosync.links)) {
      for (const [number, link] of Object.entries(links)) {
        const other = byNode.get(peer)?.find((each) => holdsLink(each, number, link.remoteAddress));
        const settings = entryOf(machine.corosync.settings.totem.interfaces, number);
        // The peer is still absent, so the link cannot have changed.
        if (!settings || (!other && !link.passes && !link.sends)) continue;
        const now = probeLink(view, machine, other, number, link, settings);
        if (now.passes === link.passes && now.sends === link.sends && isSame(now.weakness, link.weakness)) continue;
        const changing = entryOf(entryOf(world.machines[machine.name]?.corosync?.links, peer), number) as LinkState;
        // A resumed daemon answers all its queued pings at once, so one more pong brings the link up.
        const pongCount = other?.corosync.thawedAt === world.now ? 1 : settings.pongCount;
        applyConnectivity(world, machine, changing, { ...settings, pongCount }, now, moment);
      }
    }
    scheduleLinkChanges(world, world.machines[machine.name] as CorosyncMachine);
  }
}

const isSame = (a: Weakness | undefined, b: Weakness | undefined) => a === b || JSON.stringify(a) === JSON.stringify(b);

function holdsLink({ corosync }: Daemon, number: string, address: string): boolean {
  return Object.values(corosync.links).some((links) => entryOf(links, number)?.localAddress === address);
}

function probeLink(
  world: World,
  machine: Daemon,
  other: Daemon | undefined,
  number: string,
  link: LinkState,
  settings: InterfaceSettings,
): Connectivity {
  const flow = { sourcePort: settings.port, established: link.connected };
  const there = connect(world, machine.name, link.remoteAddress, settings.port, 'udp', flow);
  const back = entryOf(other?.corosync.links[machine.corosync.nodeId], number);
  if (!other || !back || !areCompatible(machine, other, number)) {
    return { passes: false, sends: false, refused: there.kind === 'refused' };
  }
  // knet answers only packets whose source address is in its nodelist.
  const isListed = back.remoteAddress === link.localAddress && link.remoteAddress === back.localAddress;
  if (!isListed || !canSendFrom(world, machine, link.localAddress) || !canSendFrom(world, other, back.localAddress)) {
    return { passes: false, sends: false, refused: false };
  }
  // Stateful firewalls admit replies, so the link works if either side accepts new packets.
  const way =
    there.kind === 'connected' ? there : connect(world, other.name, back.remoteAddress, settings.port, 'udp', flow);
  const right = there.kind === 'connected' ? other.name : machine.name;
  const passes = way.kind === 'connected' && way.machine === right && way.latencyMs < settings.pingTimeout;
  const sends =
    passes ||
    cutBackwardsOnly(world, machine, other, link) ||
    isFilteredBackwards(world, machine.name, link.remoteAddress, settings.port);
  if (!passes || !way.weakness) return { passes, sends, refused: false };
  return { passes, sends, refused: false, weakness: way === there ? way.weakness : reversed(way.weakness) };
}

/** Whether a one-way network fault drops only the packets from `b` to `a`. */
function cutBackwardsOnly(world: World, a: Daemon, b: Daemon, link: LinkState): boolean {
  if (world.faults.length === 0) return false;
  const nic = entryOf(world.machines, a.name)?.network.nics.find((each) =>
    each.addresses.some((own) => own.address === link.localAddress),
  );
  if (!nic || nic.network === null || !nic.up || !nic.plugged) return false;
  return !isDropped(world, nic.network, a.name, b.name) && isDropped(world, nic.network, b.name, a.name);
}

function scheduleLinkChanges(world: World, machine: CorosyncMachine): void {
  const key = `corosync.links/${machine.name}`;
  const times = Object.values(plain(machine.corosync.links))
    .flatMap((links) => Object.values(links))
    .flatMap((link) => link.dueAt ?? link.failsAt ?? []);
  if (times.length === 0) {
    cancelEvent(world, key);
    return;
  }
  const delay = Math.max(0, Math.min(...times) - world.now);
  schedule(world, delay, 'corosync.links', { machine: machine.name }, { key, machine: machine.name });
}

/** Applies the link state changes that are due. Returns how many links went down and came up. */
export function changeDueLinks(world: World, machine: CorosyncMachine): { down: number; up: number } {
  const down: [peer: number, link: number][] = [];
  const up: [peer: number, link: number][] = [];
  for (const [peer, links] of Object.entries(plain(machine.corosync.links))) {
    for (const [number, { dueAt, failsAt }] of Object.entries(links)) {
      if ((dueAt ?? failsAt ?? Infinity) > world.now) continue;
      const link = entryOf(entryOf(machine.corosync.links, peer), number) as LinkState;
      const settings = entryOf(machine.corosync.settings.totem.interfaces, number);
      link.dueAt = null;
      if (link.connected) {
        takeDown(world, link, settings);
        down.push([Number(peer), Number(number)]);
      } else if (link.passes) {
        bringUp(world, link, machine.corosync.settings.transport === 'knet' ? settings : undefined);
        up.push([Number(peer), Number(number)]);
      }
    }
  }
  logDown(world, machine, down);
  logUp(world, machine, up);
  scheduleLinkChanges(world, machine);
  return { down: down.length, up: up.length };
}

/** Marks all of a daemon's links down, because their pings timed out while the daemon was suspended. */
export function dropAllLinks(world: World, machine: CorosyncMachine): void {
  for (const links of Object.values(machine.corosync.links)) {
    for (const link of Object.values(links)) {
      if (!link.connected) continue;
      link.dueAt = world.now;
      link.pingLostAt = null;
    }
  }
  changeDueLinks(world, machine);
}

function logDown(world: World, machine: CorosyncMachine, down: readonly [number, number][]): void {
  if (down.length === 0 || machine.corosync.settings.transport !== 'knet') return;
  for (const [peer, link] of [...down].reverse()) {
    corosyncLog(world, machine, 'KNET', `link: host: ${peer} link: ${link} is down`, 'info');
    record(world, 'link.down', machine.name, { peer, link });
  }
  for (const peer of peersOf(down).reverse()) logBestLink(world, machine, peer);
}

function logUp(world: World, machine: CorosyncMachine, up: readonly [number, number][]): void {
  if (up.length === 0 || machine.corosync.settings.transport !== 'knet') return;
  for (const [peer, link] of [...up].reverse()) {
    corosyncLog(world, machine, 'KNET', `rx: host: ${peer} link: ${link} is up`, 'info');
    corosyncLog(world, machine, 'KNET', `link: Resetting MTU for link ${link} because host ${peer} joined`, 'info');
    record(world, 'link.up', machine.name, { peer, link });
  }
  const peers = peersOf(up);
  for (const peer of [...peers].reverse()) logBestLink(world, machine, peer);
  schedule(
    world,
    PMTUD_MS,
    'corosync.pmtud',
    { machine: machine.name },
    {
      machine: machine.name,
      key: `corosync.pmtud/${machine.name}`,
    },
  );
}

function peersOf(changes: readonly [number, number][]): number[] {
  return [...new Set(changes.map(([peer]) => peer))].sort((a, b) => a - b);
}

/**
 * Logs the best link to a peer, e.g. `host: host: 3 (passive) best link: 0 (pri: 1)`, and warns if no link is active.
 */
export function logBestLink(world: World, machine: CorosyncMachine, peer: number): void {
  const links = Object.entries(machine.corosync.links[peer] ?? {});
  const priority = (number: string) => entryOf(machine.corosync.settings.totem.interfaces, number)?.priority ?? 1;
  const connected = links.filter(([, link]) => link.connected);
  const best = [...connected].sort(([a], [b]) => priority(b) - priority(a) || Number(a) - Number(b))[0];
  const number = best?.[0] ?? '0';
  const { linkMode = 'passive' } = machine.corosync.settings;
  const how =
    linkMode === 'passive'
      ? `(passive) best link: ${number} (pri: ${priority(number)})`
      : `has ${connected.length} active links`;
  const text = `host: host: ${peer} ${how}`;
  corosyncLog(world, machine, 'KNET', text, 'info');
  if (connected.length === 0) corosyncLog(world, machine, 'KNET', `host: host: ${peer} has no active links`, 'warning');
}

/** Finishes path MTU discovery by raising and logging the MTU of newly connected links. */
export function discoverMtu(world: World, machine: CorosyncMachine): void {
  for (const [peer, links] of Object.entries(machine.corosync.links).reverse()) {
    for (const [number, link] of Object.entries(links)) {
      if (!link.connected || link.mtu === FOUND_MTU) continue;
      const text = `pmtud: PMTUD link change for host: ${peer} link: ${number} from ${link.mtu} to ${FOUND_MTU}`;
      corosyncLog(world, machine, 'KNET', text, 'info');
      link.mtu = FOUND_MTU;
    }
  }
  corosyncLog(world, machine, 'KNET', `pmtud: Global data MTU changed to: ${FOUND_MTU}`, 'info');
}

/**
 * Whether one daemon's messages reach another. That requires a link that is up at both ends and works in that
 * direction.
 */
export function canDeliver(from: Daemon, to: Daemon): boolean {
  const back = to.corosync.links[from.corosync.nodeId];
  return Object.entries(from.corosync.links[to.corosync.nodeId] ?? {}).some(
    ([number, link]) =>
      // A link that recovered too late still goes down, and carries no token in the meantime.
      link.connected &&
      link.sends &&
      !(link.passes && link.dueAt !== null) &&
      entryOf(back, number)?.connected === true,
  );
}

/** Returns the ms until knet detects a recovered link at both ends; 0 if it already has, or if no link works. */
export function msUntilLinkUp({ now }: World, from: Daemon, to: Daemon): number {
  const back = to.corosync.links[from.corosync.nodeId];
  const waits = Object.entries(from.corosync.links[to.corosync.nodeId] ?? {}).flatMap(([number, link]) =>
    link.passes ? Math.max(link.dueAt ?? now, entryOf(back, number)?.dueAt ?? now) - now : [],
  );
  return waits.length === 0 ? 0 : Math.min(...waits);
}
