/** What the logs tell of nodes that leave and join, and of quorum. */

import { between, byTime, lastBefore, NEVER } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import type { FencingEvent, NodeEvent, QuorumEvent } from './events';

/** The daemons of one node, and the nodes of one partition, log a change within this time. */
const SAME_MEMBERSHIP_WINDOW_MS = 3_000;
/** The two sides of a split notice it within this time, and a lost token leads to a membership within it. */
const SPLIT_MS = 90_000;
/** How long an orderly shutdown may take. */
const SHUTDOWN_MS = 1_800_000;

/** One node's view of another's departure. */
interface Departure {
  readonly time: number;
  readonly node: string;
  readonly witness: string;
  readonly isLoss: boolean;
  readonly fact: Fact;
  /** When the witness had it as a member again. */
  readonly back: Fact | null;
}

export interface LoggedMembership {
  readonly events: (NodeEvent | QuorumEvent)[];
  /** The times in which a node may have served nothing. `from` is null if nothing tells when that began. */
  readonly absences: Absence[];
}

export interface Absence {
  readonly node: string;
  readonly from: number | null;
  readonly noticed: number;
  readonly to: number;
  readonly sources: NodeEvent['sources'];
}

/** `tokenMs` is corosync.conf's timeout, for lines that don't state it. Sets `ownLog` of the fencing. */
export function loggedMembership(
  facts: LogFacts,
  fencing: readonly FencingEvent[],
  tokenMs: number | null,
): LoggedMembership {
  const departures = departuresOf(facts);
  const losses = departures.filter(({ isLoss }) => isLoss);
  const byNode = Map.groupBy(losses, ({ node }) => node);
  const lacksQuorum = (node: string, time: number) =>
    lastBefore(facts.of('quorum'), time + SAME_MEMBERSHIP_WINDOW_MS + 1, ({ witness }) => witness === node)
      ?.isQuorate === false;
  const standing = (node: string, time: number) =>
    (byNode.get(node) ?? []).filter(
      (each) => each.time < time + SPLIT_MS && (each.back?.time ?? NEVER) >= time - SAME_MEMBERSHIP_WINDOW_MS,
    );
  const hasRejoined = ({ node, witness, time }: Departure, since: number) =>
    between(facts.of('peer'), since, time).some(
      (each) => each.witness === witness && each.node === node && each.isMember,
    );
  // A fencing from which the node has already come back belongs to an earlier loss.
  const isFenced = (loss: Departure) =>
    fencing.some(
      (each) =>
        each.node === loss.node &&
        each.doneAt !== null &&
        each.doneAt > loss.time - SPLIT_MS &&
        each.doneAt <= (loss.back?.time ?? NEVER) &&
        each.time < loss.time + SPLIT_MS &&
        !hasRejoined(loss, each.doneAt),
    );
  const wasStalled = (node: string, time: number) =>
    facts.of('stall').some((each) => each.witness === node && each.time - each.ms <= time && time <= each.time);
  // The witness was the one that dropped out if a side that carried on lost it and kept the node.
  const isMinorityView = (loss: Departure) =>
    !isFenced(loss) &&
    standing(loss.witness, loss.time).some(
      (other) =>
        (!lacksQuorum(other.witness, other.time) || isFenced(other)) &&
        !wasStalled(other.witness, loss.time) &&
        (other.witness === loss.node ||
          !standing(loss.node, loss.time).some(({ witness }) => witness === other.witness)),
    );

  const found: LoggedMembership = { events: quorumEvents(facts), absences: [] };
  const told = new Map<string, NodeEvent>();
  const tell = (event: NodeEvent) => {
    const key = `${event.node} ${event.change} ${event.isMinorityView}`;
    const same = told.get(key);
    if (same && Math.abs(event.time - same.time) <= SAME_MEMBERSHIP_WINDOW_MS)
      return void same.sources.push(...event.sources);
    told.set(key, event);
    found.events.push(event);
  };
  const plain = (fact: Fact, node: string, change: NodeEvent['change']): NodeEvent => {
    return { kind: 'node', time: fact.time, node, change, seenBy: null, after: fact.time, sources: [fact.source] };
  };
  for (const departure of departures) {
    const { node, witness, time, fact, back, isLoss } = departure;
    const isOutvoted = isLoss && isMinorityView(departure);
    const token = isLoss ? tokenStop(facts, departure, tokenMs) : null;
    const event = plain(fact, node, isLoss ? 'lost' : 'left');
    if (token) event.sources.push(token.source);
    const order = between(facts.of('stopped-by-admin'), time - SAME_MEMBERSHIP_WINDOW_MS, time).find(
      ({ id }) => facts.nameOf(id) === node,
    );
    if (order) event.sources.push(order.source);
    const wasDc = between(facts.of('dc-lost'), time - SAME_MEMBERSHIP_WINDOW_MS, time + SAME_MEMBERSHIP_WINDOW_MS).some(
      (each) => each.node === node,
    );
    tell(
      isLoss
        ? {
            ...event,
            seenBy: witness,
            isMinorityView: isOutvoted,
            ...(wasDc && { wasDc }),
            ...(token && { silentAt: token.time }),
          }
        : { ...event, ...(wasDc && { wasDc }), ...(order && { isOnRequest: true }) },
    );
    // A member list shows that a node is back, but not since when.
    if (back && back.kind !== 'members' && !isOutvoted) tell(plain(back, node, 'joined'));
    if (isLoss && !isOutvoted)
      found.absences.push({
        node,
        from: token && token.time - 1_000,
        noticed: time,
        to: back?.time ?? NEVER,
        sources: event.sources,
      });
  }
  for (const fact of facts.of('boot')) tell(plain(fact, fact.witness, 'booted'));
  const leaving = new Map<string, number>();
  for (const fact of facts.of('shutdown')) {
    const since = leaving.get(fact.node);
    const hasReturned = departures.some(
      ({ node, back }) => node === fact.node && back && back.time > (since ?? 0) && back.time <= fact.time,
    );
    const hasRestarted = between(facts.of('start'), since ?? 0, fact.time).some(({ witness }) => witness === fact.node);
    if (since !== undefined && fact.time - since < SHUTDOWN_MS && !hasReturned && !hasRestarted) continue;
    leaving.set(fact.node, fact.time);
    tell(plain(fact, fact.node, 'shutdown'));
  }
  for (const event of fencing) event.ownLog = ownLogOf(event, facts, losses);
  found.events.sort(byTime);
  return found;
}

function departuresOf(facts: LogFacts): Departure[] {
  const ofWitness = Map.groupBy(facts.of('peer', 'ring', 'failed', 'start', 'members'), ({ witness }) => witness);
  return [...ofWitness]
    .flatMap(([witness, own]) => {
      const gone = new Map<string, { -readonly [Key in keyof Departure]: Departure[Key] }>();
      const all: Departure[] = [];
      for (const fact of own) {
        const { time } = fact;
        const near = () => between(own, time - SAME_MEMBERSHIP_WINDOW_MS, time + SAME_MEMBERSHIP_WINDOW_MS);
        const leave = (node: string, isLoss: boolean) => {
          const isTold = between(all, time - SAME_MEMBERSHIP_WINDOW_MS, time).some(
            (each) => each.node === node && each.back,
          );
          if (gone.has(node) || isTold || node === witness) return;
          const departure = { time, node, witness, isLoss, fact, back: null };
          gone.set(node, departure);
          all.push(departure);
        };
        const join = (node: string) => {
          const departure = gone.get(node);
          if (departure) departure.back = fact;
          gone.delete(node);
        };
        // A node whose name no line tells goes by its id.
        const namesOf = (ids: readonly string[]) =>
          ids.flatMap(
            (id) =>
              facts.names.get(id) ??
              (gone.has(`nodeid ${id}`) || !near().some(({ kind }) => kind === 'peer') ? `nodeid ${id}` : []),
          );
        const failedIds = () => near().flatMap((each) => (each.kind === 'failed' ? each.ids : []));
        if (fact.kind === 'ring') {
          const failed = failedIds();
          for (const id of fact.left)
            for (const node of namesOf([id]))
              leave(
                node,
                failed.includes(id) || (!wasShutDown(facts, node, time) && hasLostToken(facts, witness, time)),
              );
          for (const node of namesOf(fact.joined)) join(node);
        } else if (fact.kind === 'failed') for (const node of namesOf(fact.ids)) leave(node, true);
        else if (fact.kind === 'members') {
          for (const node of listedOnly(fact, near(), facts))
            if ((gone.get(node)?.time ?? NEVER) < time - SAME_MEMBERSHIP_WINDOW_MS) join(node);
        } else if (fact.kind === 'peer' && fact.isMember) join(fact.node);
        else if (fact.kind === 'peer') {
          // Without corosync's own lines, only the scheduler's verdict, a fencing or the other side's log tells a loss from leaving in good order.
          const hasRing = near().some(({ kind }) => kind === 'ring');
          const isUnnamed = failedIds().some((id) => !facts.names.has(id));
          leave(
            fact.node,
            (isUnnamed ||
              hasLostToken(facts, witness, time) ||
              (!hasRing && (wasUnclean(facts, fact.node, time) || isMutual(facts, fact)))) &&
              !wasShutDown(facts, fact.node, time),
          );
        }
      }
      return all;
    })
    .sort(byTime);
}

/** The members of a list whose joining no line near it tells. */
function listedOnly({ ids }: Fact<'members'>, near: readonly Fact[], facts: LogFacts): string[] {
  const tellsJoin = (fact: Fact, id: string) =>
    fact.kind === 'ring' ? fact.joined.includes(id) : fact.kind === 'peer' && fact.node === facts.nameOf(id);
  return ids.filter((id) => !near.some((fact) => tellsJoin(fact, id))).map((id) => facts.nameOf(id));
}

/** A remote node also leaves when its connection is stopped. */
function wasUnclean(facts: LogFacts, node: string, time: number): boolean {
  const isDisconnected = between(
    facts.of('result'),
    time - SAME_MEMBERSHIP_WINDOW_MS,
    time + SAME_MEMBERSHIP_WINDOW_MS,
  ).some(({ resource, task }) => resource === node && task === 'stop');
  return (
    !isDisconnected &&
    [
      ...between(facts.of('unclean'), time - SAME_MEMBERSHIP_WINDOW_MS, time + SPLIT_MS / 3),
      ...between(facts.of('fence-result'), time, time + SPLIT_MS / 3),
    ].some((each) => each.node === node)
  );
}

/** A node that leaves in good order doesn't go on to log the loss of its peer. */
const isMutual = (facts: LogFacts, { node, witness, time }: Fact<'peer'>) =>
  !wasShutDown(facts, witness, time) &&
  between(facts.of('peer'), time - SAME_MEMBERSHIP_WINDOW_MS, time + SAME_MEMBERSHIP_WINDOW_MS).some(
    (each) => each.witness === node && each.node === witness && !each.isMember,
  );

function wasShutDown(facts: LogFacts, node: string, time: number): boolean {
  const asked = between(facts.of('shutdown'), time - SHUTDOWN_MS, time + SAME_MEMBERSHIP_WINDOW_MS).findLast(
    (each) => each.node === node,
  );
  return (
    asked !== undefined &&
    !between(facts.of('peer'), asked.time, time).some((each) => each.node === node && each.isMember)
  );
}

const hasLostToken = (facts: LogFacts, node: string, time: number) =>
  tokenLines(facts, node, time).some(({ isLost }) => isLost);

/** A node's lines about the token since its last membership. */
function tokenLines(facts: LogFacts, node: string, time: number): Fact<'token'>[] {
  const isOwn = ({ witness }: Fact) => witness === node;
  const formed = between(facts.of('ring'), time - SPLIT_MS, time - SAME_MEMBERSHIP_WINDOW_MS).findLast(isOwn);
  return between(facts.of('token'), formed?.time ?? time - SPLIT_MS, time).filter(isOwn);
}

/** When the token stopped. A node that hears of the loss from another logs only the warning before it, or nothing. */
function tokenStop(facts: LogFacts, { witness, time }: Departure, tokenMs: number | null) {
  const partners = between(facts.of('ring'), time - 1_000, time + 1_000).map((each) => each.witness);
  const lines = [...new Set([witness, ...partners])].flatMap((node) => {
    const own = tokenLines(facts, node, time);
    const lost = own.filter(({ isLost }) => isLost);
    return lost.length > 0 ? lost.slice(0, 1) : own.slice(-1).filter((line) => line.time > time - 3 * (line.ms ?? 0));
  });
  const stops = lines.flatMap(({ time: at, ms, source }) =>
    (ms ?? tokenMs) ? { time: at - (ms ?? tokenMs ?? 0), source } : [],
  );
  return stops.sort(byTime)[0] ?? null;
}

/** Tells a cut network from a dead machine. */
function ownLogOf(
  { node, cause, time, outcome, doneAt, decidedBy }: FencingEvent,
  facts: LogFacts,
  losses: readonly Departure[],
): FencingEvent['ownLog'] {
  if (cause !== 'left-cluster' || outcome === 'no-quorum') return null;
  const end = Math.min(doneAt ?? NEVER, time + SPLIT_MS);
  const isOwn = ({ witness }: { witness: string }) => witness === node;
  const from = time - SPLIT_MS / 3;
  if ((['stall', 'daemon'] as const).some((kind) => between(facts.of(kind), from, end).some(isOwn))) return null;
  // It may have lost a third node, and died itself afterwards.
  const own = between(losses, from, end).filter(isOwn);
  const isThird = (loss: Departure) =>
    between(losses, loss.time - SAME_MEMBERSHIP_WINDOW_MS, loss.time + SAME_MEMBERSHIP_WINDOW_MS).some(
      (each) => each.witness === decidedBy && each.node === loss.node,
    );
  const since = own.findLast(isThird)?.time ?? from;
  if (
    own.some((loss) => !isThird(loss)) ||
    between(facts.of('token'), since, end).some((line) => isOwn(line) && line.isLost)
  )
    return 'cut-off';
  const coverage = facts.coverage.get(node);
  return coverage?.isWhole && coverage.daemons.has('corosync') && coverage.from < time && coverage.to > end
    ? 'silent'
    : null;
}

function quorumEvents(facts: LogFacts): QuorumEvent[] {
  const events: QuorumEvent[] = [];
  /** `starting` until a node has had quorum for the first time. */
  const states = new Map<string, 'starting' | 'with' | 'without'>();
  for (const fact of facts.of('quorum', 'start')) {
    const { time, witness, source } = fact;
    const state = states.get(witness);
    if (fact.kind === 'start') states.set(witness, 'starting');
    else if (state !== 'starting' || fact.isQuorate) states.set(witness, fact.isQuorate ? 'with' : 'without');
    if (fact.kind === 'start' || (fact.isQuorate ? state !== 'without' : state === 'starting' || state === 'without'))
      continue;
    const { isQuorate } = fact;
    events.push({
      kind: 'quorum',
      time,
      isQuorate,
      members: [witness],
      policy: null,
      isStartUp: false,
      sources: [source],
    });
  }
  return events;
}
