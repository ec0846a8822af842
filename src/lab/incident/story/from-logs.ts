/** Completes the events of the inputs with what only the logs know. */

import { shortNode } from '../../why/sentence';
import type { LogFacts, LoggedTransition } from '../logs/facts';
import { goalKey, goalsOf, loggedSuccess } from './actions';
import type { ActionEvent, Decision, FencingEvent, NodeEvent, QuorumEvent, StoryEvent } from './events';
import { loggedFailures } from './failures';
import { addFenceResults } from './fencing';
import { inBoth, storyMessages } from './messages';

/** An input follows a change of membership within this time, the election of a DC included. */
const REACTION_MS = 60_000;
/** How long an action that only the logs tell of may take. */
const ACTION_MS = 600_000;
const VERBS: readonly Decision['verb'][] = [
  'Start',
  'Stop',
  'Move',
  'Recover',
  'Restart',
  'Migrate',
  'Promote',
  'Demote',
];
const REDEFINED = inBoth((language) => storyMessages[language].reason.redefined);
const ROLE = /^(->|Stopped|Started|Promoted|Unpromoted|Master|Slave)$/;

export interface Sources {
  readonly facts: LogFacts;
  /** Logged transitions, with those of their actions that no step has. */
  readonly unexplained: readonly LoggedTransition[];
  /** Node names by corosync's id. */
  readonly names: ReadonlyMap<string, string>;
}

const ofKind = <Kind extends StoryEvent['kind']>(events: readonly StoryEvent[], kind: Kind) =>
  events.filter((event): event is Extract<StoryEvent, { kind: Kind }> => event.kind === kind);

export function withLoggedEvents(told: readonly StoryEvent[], sources: Sources): StoryEvent[] {
  const { facts } = sources;
  const failures = loggedFailures(ofKind(told, 'failure'), facts);
  const allFailures = [...ofKind(told, 'failure'), ...failures].sort((a, b) => a.time - b.time);
  const events = [
    ...told,
    ...failures,
    ...loggedLosses(ofKind(told, 'node'), sources),
    ...loggedQuorum(ofKind(told, 'quorum'), facts),
    ...addFenceResults(ofKind(told, 'fencing'), allFailures, facts),
    ...loggedActions(ofKind(told, 'action'), sources),
  ];
  const fencing = ofKind(events, 'fencing');
  for (const event of fencing) event.ownLog = ownLogOf(event, facts);
  return events.filter((event) => !isNoise(event, fencing) && !isMistakenForLeaving(event, sources));
}

/** Tells a cut network from a dead machine. */
function ownLogOf(
  { node, cause, time, outcome, doneAt }: FencingEvent,
  { losses, spans }: LogFacts,
): FencingEvent['ownLog'] {
  if (cause !== 'left-cluster' || outcome === 'no-quorum') return null;
  const name = shortNode(node);
  const end = Math.min(doneAt ?? Number.POSITIVE_INFINITY, time + REACTION_MS);
  if (losses.some((loss) => loss.witness === name && loss.time > time - REACTION_MS && loss.time <= end))
    return 'cut-off';
  const span = spans.get(name);
  return span && span.from < time && span.to > end ? 'silent' : null;
}

/** Without fencing, a lost node can look as if it had left in good order. Corosync knows better. */
function isMistakenForLeaving(event: StoryEvent, { facts, names }: Sources): boolean {
  if (event.kind !== 'node' || event.change !== 'left') return false;
  return facts.losses.some(
    ({ time, ids }) =>
      time >= (event.after ?? 0) && time < event.time + 1000 && ids.some((id) => names.get(id) === event.node),
  );
}

function isNoise(event: StoryEvent, fencing: readonly FencingEvent[]): boolean {
  // While a cluster starts, the nodes that are still to come are unclean.
  if (event.kind === 'fencing')
    return event.cause === 'never-seen' && event.cleanAt !== null && event.outcome.startsWith('no-');
  if (event.kind !== 'node' || (event.change !== 'lost' && event.change !== 'left')) return false;
  // A node that is fenced drops out as a result.
  return fencing.some(({ node, time, doneAt, cleanAt, cause }) => {
    const end = (doneAt ?? cleanAt ?? Number.POSITIVE_INFINITY) + 5_000;
    const isForLoss = cause === 'left-cluster' && event.change === 'lost';
    return node === event.node && !isForLoss && time < event.time && (event.after ?? event.time) <= end;
  });
}

function loggedLosses(told: readonly NodeEvent[], { facts, names }: Sources): NodeEvent[] {
  const known = told.filter(({ change }) => change === 'lost');
  const added: NodeEvent[] = [];
  for (const { time, witness, ids } of facts.losses) {
    for (const node of ids.flatMap((id) => names.get(id) ?? [])) {
      const isSame = (each: NodeEvent) => each.node === node && Math.abs(each.time - time) < REACTION_MS;
      if (!known.some(isSame) && !added.some(isSame))
        added.push({ kind: 'node', time, node, change: 'lost', seenBy: witness, after: time });
    }
  }
  return added;
}

function loggedQuorum(told: readonly QuorumEvent[], { quorum }: LogFacts): QuorumEvent[] {
  const added: QuorumEvent[] = [];
  const without = new Set<string>();
  for (const { time, witness, isQuorate } of quorum) {
    // Every node acquires quorum when it starts.
    if (isQuorate && !without.delete(witness)) continue;
    if (!isQuorate) without.add(witness);
    const isSame = (each: QuorumEvent) =>
      each.isQuorate === isQuorate &&
      Math.abs(each.time - time) < REACTION_MS &&
      each.members.map(shortNode).includes(witness);
    if (!told.some(isSame)) added.push({ kind: 'quorum', time, isQuorate, members: [witness], policy: null });
  }
  return added;
}

function loggedActions(told: readonly ActionEvent[], { facts, unexplained }: Sources): ActionEvent[] {
  const added: ActionEvent[] = [];
  const lastPlanned = new Map(told.flatMap((event) => goalsOf(event).map((goal) => [goalKey(goal), event])));
  for (const { time, actions } of unexplained) {
    for (const { verb: word, resource, details, remark } of actions) {
      const verb = VERBS.find((each) => each === word);
      if (!verb) continue;
      const nodes = details.split(/ +/).filter((each) => !ROLE.test(each));
      const decision: Decision = {
        verb,
        resources: [resource],
        from: verb === 'Start' ? null : (nodes[0] ?? null),
        to: verb === 'Stop' ? null : (nodes.at(-1) ?? null),
        isBlocked: false,
        reason: remark === 'resource definition change' ? REDEFINED : null,
      };
      for (const goal of goalsOf(decision)) {
        const earlier = lastPlanned.get(goalKey(goal));
        if (earlier && time >= earlier.time && time <= (earlier.doneAt ?? earlier.time + ACTION_MS)) continue;
        const doneAt = loggedSuccess(facts, goal, time - 999, time + ACTION_MS) ?? null;
        const event: ActionEvent = { kind: 'action', time, ...decision, outcome: doneAt ? 'done' : 'planned', doneAt };
        lastPlanned.set(goalKey(goal), event);
        added.push(event);
      }
    }
  }
  return added;
}
