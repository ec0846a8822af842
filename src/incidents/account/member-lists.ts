/** What corosync's member lists show where the lines about joining and leaving are missing. */

import { between } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import { type FencingEvent, ofKind, type StoryEvent } from '../story/events';
import { unreadFate } from './doubts';
import { lineMessages } from './line-messages';
import { type Statement, statement } from './statement';

/** The lines about one membership lie within this time. */
const SAME_MEMBERSHIP_WINDOW_MS = 3_000;
/** The scheduler decides on a lost node within this time, an election included. */
const DECISION_MS = 30_000;

/** The lists of an excerpt that differ from the one before, and that no event accounts for. */
export function untoldMemberships(facts: LogFacts, events: readonly StoryEvent[]): (Statement & { time: number })[] {
  const moves = ofKind(events, 'node');
  const last = new Map<string, string>();
  return facts.of('members').flatMap(({ ids, witness, time, source }) => {
    if (ids.length === 0 || facts.isWhole(witness) || last.get(witness) === ids.join()) return [];
    last.set(witness, ids.join());
    if (between(moves, time - SAME_MEMBERSHIP_WINDOW_MS, time + SAME_MEMBERSHIP_WINDOW_MS).length > 0) return [];
    const rings = between(facts.of('ring'), time, time + SAME_MEMBERSHIP_WINDOW_MS);
    // A list that only grew is no sign of trouble.
    if (ids.length > 1 && rings.length > 0 && rings.every(({ joined, left }) => joined.length > 0 && left.length === 0))
      return [];
    const names = ids.map((id) => facts.nameOf(id));
    return { ...statement(({ t, nodes }) => t.members(nodes([witness]), nodes(names)), [source]), time };
  });
}

/** The loss that led to a fencing, where neither corosync's nor the controller's line about it is given. */
export function lossBefore({ node, time, sources }: FencingEvent, facts: LogFacts): Statement {
  const report = between(facts.of('peer-lost'), time - DECISION_MS, time).find((each) => each.node === node);
  if (!report) return statement(({ t, nodes }) => t.earlierLoss(nodes([node])), sources);
  const { source, witness } = report;
  const told = statement(
    ({ t, language, nodes }) =>
      `${lineMessages[language].lost(source.daemon, nodes([witness]), nodes([node]))} ${t.unknownWhy}`,
    [source],
  );
  return { ...told, time: report.time };
}

/** What is left to say of a node whose last event is its departure or fencing. */
export function stillGone(event: StoryEvent & { node: string }, facts: LogFacts): Statement[] {
  const { node, sources } = event;
  const since = (('doneAt' in event && event.doneAt) || event.time) + SAME_MEMBERSHIP_WINDOW_MS;
  // The node's own side of a split lists it all along.
  const hosts = new Set(sources.flatMap((source) => (typeof source === 'object' ? source.node : [])));
  const lists = facts.of('members').filter(({ witness, source }) => witness !== node && hosts.has(source.node));
  const last = lists.findLast(({ time }) => time > since);
  if (last?.ids.some((id) => facts.nameOf(id) === node)) return [];
  const hasId = node.startsWith('nodeid ') || [...facts.names.values()].includes(node);
  if (last && last.count > 1 && (last.ids.length === 0 || (!hasId && last.ids.some((id) => !facts.names.has(id)))))
    return [statement(({ t, nodes }) => t.maybeListed(nodes([node])), [last.source])];
  return [
    unreadFate(facts, node, since, /join|member/i) ?? statement(({ t, nodes }) => t.node.gone(nodes([node])), sources),
  ];
}

/** Whether a node starts or joins in a running cluster before it has left. Such logs may begin in the aftermath of a failure. */
export function beginsWithNodeAway(facts: LogFacts): boolean {
  const firstOfEach = (all: readonly Fact[]) =>
    [...Map.groupBy(all, ({ witness }) => witness).values()].map(([first]) => first);
  const openings = firstOfEach(facts.of('start', 'transition-end', 'result'));
  const wasRunning = openings.some(({ kind }) => kind !== 'start');
  // A node is probed when it joins.
  if (openings.some((first) => first.kind === 'result' && first.task === 'probe')) return true;
  const wasShutDown = ({ witness, time }: Fact) =>
    facts.of('shutdown').some((each) => each.node === witness && each.time <= time);
  return (
    firstOfEach(facts.of('peer', 'start')).some((first) => first.kind === 'peer' && first.isMember) ||
    (wasRunning && !firstOfEach(facts.of('start', 'boot')).every(wasShutDown))
  );
}
