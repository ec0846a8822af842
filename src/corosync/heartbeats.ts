/**
 * knet's pings over a lossy or slow link. They are not sent one by one: the time of a link's next change is drawn
 * ahead.
 */
import { randomInteger } from '../kernel/random';
import { LAN_LATENCY_MS } from '../network/reach';
import { isLost, roundTripDelay, roundTripLoss, runLength } from '../network/weak-links';
import type { HeartbeatTally, InterfaceSettings, LinkState } from '../world/corosync';
import type { Weakness } from '../world/fault';
import type { Millis } from '../world/time';
import type { World } from '../world/world';

/** The longest interval between knet's checks of a link's state. */
export const CHECK_MS = 200;

/**
 * One lost ping takes a link down, unless it has just come back. For this long, the recorded links survived two in a
 * row.
 */
export const GRACE_MS = 4800;
export const PINGS_FORGIVEN = 2;

/** knet sends a ping at the first check after it is due. */
const periodOf = ({ pingInterval }: InterfaceSettings) => Math.max(1, Math.ceil(pingInterval / CHECK_MS)) * CHECK_MS;

const lossOf = ({ weakness }: LinkState) => (weakness ? roundTripLoss(weakness) : 0);

/** Draws when lost pings will take a connected link down. Undefined if it loses none. */
export function nextFailure(world: World, link: LinkState, settings: InterfaceSettings): Millis | undefined {
  const loss = lossOf(link);
  if (loss === 0) return undefined;

  const period = periodOf(settings);
  const fatalRun = Math.max(1, Math.floor(settings.pingTimeout / period));
  const gracePings = Math.max(0, Math.floor(((link.graceUntil ?? 0) - world.now) / period));

  let run = 0;
  for (let ping = 1; ping <= gracePings; ping++) {
    run = isLost(world, loss) ? run + 1 : 0;
    if (run >= fatalRun + PINGS_FORGIVEN) return world.now + (ping + 1) * period;
  }

  const meanPings = (1 - loss ** fatalRun) / ((1 - loss) * loss ** fatalRun);
  const sparedPings = Math.min(meanPings - fatalRun, PINGS_PER_YEAR);
  const pings = gracePings + fatalRun + runLength(world, sparedPings / (sparedPings + 1));
  return world.now + pings * period + randomInteger(world, 0, period);
}

/** Keeps the time of a failure that is all but impossible a safe integer. */
const PINGS_PER_YEAR = 40_000_000;

/** Draws how much later a link comes up because of lost pings. The answers that it needs may have gaps between them. */
export function lostPingsDelay(world: World, link: LinkState, settings: InterfaceSettings): Millis {
  const loss = lossOf(link);
  // The recorded links stayed down for as long as it takes to get this many answers.
  const pongs = settings.pongCount + 2;

  let lost = 0;
  for (let pong = 0; pong < pongs; pong++) lost += runLength(world, loss);
  return lost * periodOf(settings);
}

/** The least time that a link stays down after lost pings. The next answer arrives just as it goes down. */
export const quickestRecovery = (settings: InterfaceSettings): Millis =>
  Math.max(1, settings.pongCount) * periodOf(settings);

/** Whether a sudden delay leaves a gap between two answers that is longer than the timeout. */
export function interruptsPongs(link: LinkState, next: Weakness | undefined, settings: InterfaceSettings): boolean {
  const added = roundTripDelay(next) - roundTripDelay(link.weakness);
  return added > 0 && periodOf(settings) + added > settings.pingTimeout;
}

/** A link's pings until now. Those since its last change are counted by their expected number. */
export function tallyOf(now: Millis, startedAt: Millis, link: LinkState, settings: InterfaceSettings): HeartbeatTally {
  const before = link.heartbeats ?? { until: startedAt, sent: 0, answered: 0, totalLatencyMs: 0 };
  const sent = (now - before.until) / periodOf(settings);
  const answered = link.passes ? sent * (1 - lossOf(link)) : 0;

  const tally = {
    until: now,
    sent: before.sent + sent,
    answered: before.answered + answered,
    totalLatencyMs: before.totalLatencyMs + answered * (LAN_LATENCY_MS + roundTripDelay(link.weakness)),
  };
  if (tally.answered === 0) return tally;

  // Between two changes of a link, its average moves only one way.
  const averages = [before, tally].flatMap((each) => (each.answered > 0 ? each.totalLatencyMs / each.answered : []));
  const known = [...averages, ...Object.values(before.extremesMs ?? {})];
  return { ...tally, extremesMs: { lowest: Math.min(...known), highest: Math.max(...known) } };
}
