/** For how long the files would show that a resource had started, on whichever node. */

import type { Plan } from '../evidence/plans';
import type { Sightings } from '../evidence/sightings';
import { between, byTime, NEVER } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { ofKind, type StoryEvent } from '../story/events';

interface WatchEvidence {
  readonly events: readonly StoryEvent[];
  readonly facts: LogFacts;
  readonly plans: readonly Plan[];
  readonly sightings: Sightings;
}

export interface Watch {
  /** Up to when the files show all starts. They do with every node's log, and as long as the DC's decisions come. */
  readonly until: number;
  /** From when the DC was cut off from nodes without a log, which may have taken over. Infinite if it was not. */
  readonly cutOffAt: number;
}

/** How long before a span the DC's last decision may lie. */
const DECISION_MS = 600_000;

/** Returns what the files show of a span of time. */
export function watcher({ events, facts, plans, sightings }: WatchEvidence): (from: number, to: number) => Watch {
  if (facts.isComplete) return (_, to) => ({ until: to, cutOffAt: NEVER });
  const looks = [...plans, ...sightings.times].sort(byTime);
  const changes = events.filter(({ kind }) => kind === 'node' || kind === 'quorum' || kind === 'fencing');
  return (from, to) => {
    const last = between(looks, from - DECISION_MS, to).at(-1);
    if (!last) return { until: from, cutOffAt: NEVER };
    const dc = 'dc' in last ? (last as Plan).dc : null;
    const logged = dc !== null && facts.hasController(dc) ? (facts.coverage.get(dc)?.to ?? 0) : 0;
    const deciderAt = (time: number) =>
      (between(plans, from - DECISION_MS, time).at(-1) ?? between(plans, time, to)[0])?.dc ?? '';
    const cutOffAt =
      [from, ...between(changes, from, to).map(({ time }) => time)].find((time) =>
        isCutOff(deciderAt(time), time, changes, facts),
      ) ?? NEVER;
    return { until: Math.min(to, cutOffAt, Math.max(last.time + 999, logged)), cutOffAt };
  };
}

/** Whether nodes without a log may be running a partition of their own. One that was shut down or fenced is not. */
function isCutOff(dc: string, time: number, changes: readonly StoryEvent[], facts: LogFacts): boolean {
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
  const unseen = facts.nodes.filter((node) => node !== dc && !facts.hasController(node) && states.get(node) !== 'down');
  const quorum = ofKind(past, 'quorum').findLast(({ members }) => members.includes(dc));
  if (quorum && !quorum.isQuorate && !quorum.isStartUp) return unseen.length > 0 || facts.nodes.length === 1;
  // Both halves may keep quorum, as with two_node.
  const lost = [...states].filter(([, state]) => state === 'lost').map(([node]) => node);
  return 2 * lost.length >= facts.nodes.length && lost.some((node) => unseen.includes(node));
}
