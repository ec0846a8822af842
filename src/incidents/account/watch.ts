/** For how long the files would show that a resource had started, on whichever node. */

import type { Plan } from '../evidence/plans';
import type { Run } from '../evidence/run';
import { placeKey, type Sightings } from '../evidence/sightings';
import { between, byTime, NEVER } from '../evidence/source';
import type { Coverage } from '../logs/coverage';
import type { Fact, LogFacts } from '../logs/facts';
import { ofKind, type StoryEvent } from '../story/events';

interface WatchEvidence {
  readonly events: readonly StoryEvent[];
  readonly runs: readonly Run[];
  readonly facts: LogFacts;
  readonly plans: readonly Plan[];
  readonly sightings: Sightings;
}

export interface Watch {
  /** Up to when the files show all starts. They do with every node's log, and as long as the DC's decisions come. */
  readonly until: number;
  /** From when it may have started unseen, as on the other side of a split. Infinite if it cannot have. */
  readonly cutOffAt: number;
}

/** How long before a span the DC's last decision may lie. */
const DECISION_MS = 600_000;

/** The nodes log one event within this time. */
const SAME_EVENT_WINDOW_MS = 3_000;

/** A stamp may have whole seconds. A log that begins in a later second may have missed a start. */
const STAMP_MS = 999;

const isStart = ({ task }: { readonly task: string }) => /^(start|promote|migrate_from)$/.test(task);

/** Returns what the files show of a resource in a span of time. `isOpen` says that no start ends the span. */
export function watcher({
  events,
  runs,
  facts,
  plans,
  sightings,
}: WatchEvidence): (resource: string, from: number, to: number, isOpen: boolean) => Watch {
  const started = new Set(
    facts
      .of('result')
      .filter((fact) => isStart(fact) && fact.result === 'ok')
      .map(placeKey),
  );
  // A filter that lets one start of a resource pass lets the others pass too.
  const showsStarts = (resource: string, node: string) =>
    facts.isWhole(node) || started.has(placeKey({ resource, node }));
  const covers = (resource: string, node: string, from: number, to: number) => {
    const coverage = facts.coverage.get(node)?.watched;
    const endOfSecond = from - (from % 1_000) + STAMP_MS;
    return coverage !== undefined && showsStarts(resource, node) && coverage.from <= endOfSecond && coverage.to >= to;
  };
  const results = Map.groupBy(runs.filter(isStart), placeKey);
  const begins = Map.groupBy(facts.of('begin').filter(isStart), ({ resource }) => resource);
  const looks: (Plan | { readonly time: number })[] = [...sightings.times, ...plans].sort(byTime);
  const changes = events.filter(({ kind }) => kind === 'node' || kind === 'quorum' || kind === 'fencing');
  const lastActivity = Math.max(runs.at(-1)?.time ?? 0, plans.at(-1)?.time ?? 0) - SAME_EVENT_WINDOW_MS;
  const awaited = [
    ...ofKind(events, 'action').filter(({ outcome }) => outcome === 'planned'),
    ...(plans.at(-1)?.decisions ?? []),
  ].filter(({ isBlocked, to }) => !isBlocked && to !== null);
  const { isComplete } = facts;
  /** When the logs lose sight of a start that a DC still wanted, since its own and the target's both end before the result. */
  const lostSightAt = (resource: string, from: number, to: number) => {
    const lastPlans = new Map(between(plans, from - DECISION_MS, to).map((plan) => [plan.dc, plan]));
    const ends = [...lastPlans.values()].flatMap(({ dc, step, time, decisions }) =>
      decisions.flatMap(({ resources, isBlocked, to: node }) => {
        if (step !== null || isBlocked || node === null || !resources.includes(resource)) return [];
        const end = Math.max(time, ...[dc ?? '', node].map((each) => facts.coverage.get(each)?.watched.to ?? 0));
        const isAnswered = between(results.get(placeKey({ resource, node })) ?? [], time, to + DECISION_MS).length > 0;
        return isAnswered || end >= to - STAMP_MS ? [] : end;
      }),
    );
    return Math.min(...ends);
  };
  /** When a DC's term ended without the log of its successor taking over. */
  const handedOverAt = (resource: string, from: number, to: number) => {
    const { dc, time = from } = between(plans, from - DECISION_MS, from).at(-1) ?? between(plans, from, to)[0] ?? {};
    if (!dc || sightings.times.length > 0) return NEVER;
    // A filter may let the next DC's decisions pass, and not this one's.
    if (!showsStarts(resource, dc) && between(plans, from, to).some((plan) => plan.dc !== dc)) return from;
    const restart = between(facts.of('start'), time + 1, to).find(({ witness }) => witness === dc);
    const end = endOfTerm(dc, time, to, facts);
    const successor = between(plans, end + 1, to)[0]?.dc;
    if (!successor) return NEVER;
    return (successor === dc ? restart : !covers(resource, successor, Math.max(from, end) + SAME_EVENT_WINDOW_MS, end))
      ? end
      : NEVER;
  };
  return (resource, from, to, isOpen) => {
    const seenFrom = (time: number) => (node: string) =>
      covers(resource, node, time, Math.max(isOpen ? lastActivity : 0, time - SAME_EVENT_WINDOW_MS));
    // A start whose result is missing may have succeeded.
    const unansweredAt = Math.min(
      lostSightAt(resource, from, to),
      between(begins.get(resource) ?? [], from - SAME_EVENT_WINDOW_MS, to).find(
        (begin) =>
          !covers(resource, begin.node, begin.time, to) &&
          between(results.get(placeKey(begin)) ?? [], begin.time - 1_000, to + DECISION_MS).length === 0,
      )?.time ?? NEVER,
    );
    // The log of a node that was to start it may end just before it did.
    const isAwaited =
      isOpen &&
      awaited.some((action) => action.resources.includes(resource) && !covers(resource, action.to ?? '', from, to));
    if (isComplete && !isAwaited && facts.nodes.every(seenFrom(from)))
      return { until: Math.min(to, unansweredAt), cutOffAt: unansweredAt };
    const last = between(looks, from - DECISION_MS, to).findLast(
      (look) => !('dc' in look) || look.step !== null || showsStarts(resource, look.dc ?? ''),
    );
    if (!last) return { until: from, cutOffAt: NEVER };
    const dc = 'dc' in last ? last.dc : null;
    const logged = dc !== null && showsStarts(resource, dc) ? endOfTerm(dc, last.time, to, facts) : 0;
    const isTermOver = dc !== null && logged > 0 && logged < Math.min(to, facts.coverage.get(dc)?.watched.to ?? 0);
    const reach = Math.max(last.time + 999, logged);
    const endsEarly = isOpen
      ? isTermOver || reach < Math.max(lastActivity, from - SAME_EVENT_WINDOW_MS)
      : sightings.times.length === 0 && reach < to - SAME_EVENT_WINDOW_MS;
    const deciderAt = (time: number) =>
      (between(plans, from - DECISION_MS, time).at(-1) ?? between(plans, time, to)[0])?.dc ?? '';
    const splitAt =
      [from, ...between(changes, from, to).map(({ time }) => time)].find((time) =>
        isCutOff(deciderAt(time), time, changes, facts, seenFrom(time)),
      ) ?? NEVER;
    // The last DC may have started it before its log begins.
    const beginsLate =
      isOpen && sightings.times.length === 0 && dc !== null && !covers(resource, dc, from, from) && logged > from;
    const cutOffAt = Math.min(
      beginsLate ? from : splitAt,
      unansweredAt,
      handedOverAt(resource, from, to),
      endsEarly ? reach : NEVER,
    );
    return { until: Math.min(to, cutOffAt, reach), cutOffAt };
  };
}

/** Up to when a DC's log tells of the whole cluster. It goes on after a shutdown or a restart, when another node decides. */
function endOfTerm(dc: string, decidedAt: number, to: number, facts: LogFacts): number {
  const isOwn = ({ witness }: Fact) => witness === dc;
  const startedAt = between(facts.of('start'), decidedAt - DECISION_MS, decidedAt).findLast(isOwn)?.time;
  const isLeaving = between(facts.of('shutdown'), startedAt ?? decidedAt - DECISION_MS, to).some(
    ({ node }) => node === dc,
  );
  const ends = (['start', 'boot', 'daemon', 'stall'] as const).flatMap(
    (kind) => between<Fact>(facts.of(kind), decidedAt + 1, to).find(isOwn)?.time ?? [],
  );
  if (!isLeaving && ends.length === 0) return facts.coverage.get(dc)?.watched.to ?? 0;
  return between(facts.of('begin'), decidedAt, Math.min(to, ...ends)).findLast(isOwn)?.time ?? decidedAt;
}

/** Whether a node's log ends early, or it lost quorum or restarted in a span of time, so that the cluster may have acted unseen. */
export function wasOutOfTouch(node: string, from: number, to: number, facts: LogFacts): boolean {
  const isCovered = ({ watched, isWhole }: Coverage) =>
    isWhole && watched.from <= from + SAME_EVENT_WINDOW_MS && watched.to >= to - SAME_EVENT_WINDOW_MS;
  if (facts.isComplete && [...facts.coverage.values()].every(isCovered)) return false;
  if (from < NEVER && (facts.coverage.get(node)?.watched.to ?? 0) < to - SAME_EVENT_WINDOW_MS) return true;
  return between(facts.of('start', 'boot', 'quorum'), from - STAMP_MS, to).some(
    (fact) => fact.witness === node && !(fact.kind === 'quorum' && fact.isQuorate),
  );
}

/** An excerpt that begins after the loss of quorum shows it only by its return. */
function regainsQuorum(node: string, time: number, facts: LogFacts): boolean {
  const isOwn = ({ witness }: Fact) => witness === node;
  const first = facts.of('quorum').find(isOwn);
  return first?.isQuorate === true && first.time > time && !between(facts.of('start'), 0, first.time).some(isOwn);
}

/** Whether nodes without a log may be running a partition of their own. One that was shut down or fenced is not. */
function isCutOff(
  dc: string,
  time: number,
  changes: readonly StoryEvent[],
  facts: LogFacts,
  isSeen: (node: string) => boolean,
): boolean {
  const states = new Map<string, 'lost' | 'down'>();
  const past = between(changes, Number.NEGATIVE_INFINITY, time);
  for (const event of past) {
    if (event.kind === 'fencing') {
      const isDone = event.outcome === 'done' || event.outcome === 'confirmed';
      if (isDone && (event.doneAt ?? event.cleanAt ?? NEVER) <= time) states.set(event.node, 'down');
    } else if (event.kind === 'node') {
      const { node, change } = event;
      if (change === 'joined') states.delete(node);
      else if (change === 'shutdown') states.set(node, 'down');
      else if ((change === 'lost' || change === 'left') && node !== dc && !states.has(node)) states.set(node, 'lost');
    }
  }
  const unseen = facts.nodes.filter((node) => node !== dc && !isSeen(node) && states.get(node) !== 'down');
  const quorum = ofKind(past, 'quorum').findLast(({ members }) => members.includes(dc));
  if (quorum ? !quorum.isQuorate && !quorum.isStartUp : regainsQuorum(dc, time, facts))
    return unseen.length > 0 || facts.nodes.length === 1;
  // Both halves may keep quorum, as with two_node.
  const lost = [...states].filter(([, state]) => state === 'lost').map(([node]) => node);
  return 2 * lost.length >= facts.nodes.length && lost.some((node) => unseen.includes(node));
}
