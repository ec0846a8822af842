import { cancelEvent, type EventHandlers, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import { randomWord } from '../kernel/random';
import type { LinkFault, Weakness } from '../world/fault';
import type { Millis } from '../world/time';
import type { World } from '../world/world';

declare module '../kernel/events' {
  interface EventMap {
    /** A flapping link goes down or comes up, or TCP stalls or resumes on a lossy one. */
    'fault.turn': { id: string };
  }
}

/** Whether a fault concerns packets from one machine to another on a network. */
function matches(fault: LinkFault, network: string, from: string, to: string): boolean {
  if (fault.network !== null && fault.network !== network) return false;
  const oneWay = (a: string, b: string) =>
    (fault.from === null || fault.from === a) && (fault.to === null || fault.to === b);
  return oneWay(from, to) || (fault.bothWays && oneWay(to, from));
}

/** Returns the first currently active fault that applies to packets in one direction, or null. */
export function verdictOf(world: World, network: string, from: string, to: string): LinkFault | null {
  for (const fault of world.faults) if (fault.now !== 'pass' && matches(fault, network, from, to)) return fault;
  return null;
}

/** Whether all packets in one direction are lost. */
export function isDropped(world: World, network: string, from: string, to: string): boolean {
  const fault = world.faults.length > 0 ? verdictOf(world, network, from, to) : null;
  return fault?.verdict === 'drop';
}

/** Whether a fault drops the packets between two machines in either direction. */
export function isCut(world: World, network: string, from: string, to: string): boolean {
  return isDropped(world, network, from, to) || isDropped(world, network, to, from);
}

/** Since when all packets in one direction have been lost. Undefined if some pass, as on a flapping link. */
export function droppedSince(world: World, network: string, from: string, to: string): Millis | undefined {
  const fault = verdictOf(world, network, from, to);
  return fault?.verdict === 'drop' && !fault.flaps ? fault.since : undefined;
}

/** The loss and delay between two machines, if there is any. */
export function weaknessOf(world: World, network: string, from: string, to: string): Weakness | undefined {
  if (world.faults.length === 0) return undefined;

  const there = verdictOf(world, network, from, to);
  const back = verdictOf(world, network, to, from);
  if (there?.verdict !== 'delay' && back?.verdict !== 'delay') return undefined;

  return {
    lossThere: (there?.lossPercent ?? 0) / 100,
    lossBack: (back?.lossPercent ?? 0) / 100,
    delayThereMs: there?.delayMs ?? 0,
    delayBackMs: back?.delayMs ?? 0,
  };
}

/** Whether TCP between two machines is waiting for a segment that a lossy link has dropped again and again. */
export function isStalled(world: World, network: string, from: string, to: string): boolean {
  return [verdictOf(world, network, from, to), verdictOf(world, network, to, from)].some(
    (fault) => fault?.now === 'drop',
  );
}

/**
 * The parameters of a new link fault. An omitted network or machine matches any, and by default packets are dropped in
 * both directions.
 */
export type LinkFaultRequest = Partial<Omit<LinkFault, 'id' | 'since' | 'now'>>;

/** Injects a fault. Returns its id. */
export function addFault(world: World, request: LinkFaultRequest): string {
  const facts: LinkFault = {
    id: `fault-${world.sequence}`,
    network: request.network ?? null,
    from: request.from ?? null,
    to: request.to ?? null,
    verdict: request.verdict ?? 'drop',
    delayMs: request.delayMs ?? 0,
    bothWays: request.bothWays ?? true,
    since: world.now,
    ...(request.lossPercent === undefined ? {} : { lossPercent: request.lossPercent }),
    ...(request.flaps === undefined ? {} : { flaps: request.flaps }),
  };
  const { id, network, from, to, verdict, delayMs, bothWays } = facts;
  record(world, 'fault.injected', from, {
    id,
    verdict,
    bothWays,
    ...(network === null ? {} : { network }),
    ...(to === null ? {} : { to }),
    ...(delayMs === 0 ? {} : { delayMs }),
    ...(facts.lossPercent === undefined ? {} : { lossPercent: facts.lossPercent }),
    ...(facts.flaps === undefined ? {} : { downMs: facts.flaps.downMs, upMs: facts.flaps.upMs }),
  });
  world.faults.push(facts);
  scheduleToggle(world, facts);
  return id;
}

/** Removes a link fault. Returns whether it existed. */
export function removeFault(world: World, id: string): boolean {
  const at = world.faults.findIndex((fault) => fault.id === id);
  if (at < 0) return false;
  const from = world.faults[at]?.from ?? null;
  world.faults.splice(at, 1);
  cancelEvent(world, turnKey(id));
  record(world, 'fault.removed', from, { id });
  return true;
}

/** Removes all link faults, or those of one network. Returns how many were removed. */
export function removeFaults(world: World, network?: string): number {
  const ids = world.faults.filter((fault) => network === undefined || fault.network === network).map(({ id }) => id);
  for (const id of ids) removeFault(world, id);
  return ids.length;
}

/**
 * A partition: cuts every link between machines of different groups on one network (null: on all). Machines in no
 * group keep all their links. Returns the ids of the faults.
 */
export function cutBetween(world: World, groups: readonly (readonly string[])[], network: string | null): string[] {
  const ids: string[] = [];
  for (const [index, group] of groups.entries()) {
    for (const other of groups.slice(index + 1)) {
      for (const from of group) for (const to of other) ids.push(addFault(world, { network, from, to }));
    }
  }
  return ids;
}

/**
 * TCP hides packet loss, except for occasional outages. An outage occurs when all ATTEMPTS transmissions of one of the
 * PACKETS_PER_SECOND segments are lost, and lasts OUTAGE_MS.
 */
const ATTEMPTS = 5;
const PACKETS_PER_SECOND = 6;
const OUTAGE_MS = 1000;

const turnKey = (id: string) => `fault.turn:${id}`;

/** Schedules the next state change of a flapping or lossy link. */
function scheduleToggle(world: World, fault: LinkFault): void {
  const { id, flaps, lossPercent = 0, now } = fault;
  if (flaps) schedule(world, now === 'pass' ? flaps.upMs : flaps.downMs, 'fault.turn', { id }, { key: turnKey(id) });
  else if (lossPercent > 0) {
    const wait = now === 'drop' ? OUTAGE_MS : untilOutage(world, lossPercent / 100);
    if (wait !== null) schedule(world, wait, 'fault.turn', { id }, { key: turnKey(id) });
  }
}

/** Draws the ms until a lossy link's next outage. Returns null if that is more than a year away. */
function untilOutage(world: World, loss: number): number | null {
  const perSecond = 1 - (1 - loss ** ATTEMPTS) ** PACKETS_PER_SECOND;
  if (perSecond >= 1) return 0;
  const seconds = Math.log((randomWord(world) + 1) / 2 ** 32) / Math.log1p(-perSecond);
  return seconds > YEAR_SECONDS ? null : Math.floor(seconds * 1000);
}

const YEAR_SECONDS = 365 * 86_400;

export const handlers: EventHandlers = {
  'fault.turn': (world, { id }) => {
    const fault = world.faults.find((each) => each.id === id);
    if (!fault) return;
    if (fault.flaps) fault.now = fault.now === 'pass' ? 'drop' : 'pass';
    else if (fault.now === 'drop') delete fault.now;
    else fault.now = 'drop';
    if (fault.flaps) record(world, 'fault.turned', fault.from, { id, cut: fault.now === 'drop' });
    scheduleToggle(world, fault);
  },
};
