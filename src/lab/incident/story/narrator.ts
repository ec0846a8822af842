/** Turns a sequence of scheduler runs into events, by comparing each with the one that it follows. */

import type { SchedulerResult } from '../../../pacemaker/scheduler/index';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Input } from '../files/inputs';
import { groupBy } from '../group';
import type { LogFacts } from '../logs/facts';
import type { Secrets } from '../secrets';
import { ActionTracker, type OpenAction } from './actions';
import { conditionsOf } from './conditions';
import type { Decision, FailureEvent, FencingEvent, ResourceEvent, StoryEvent } from './events';
import { recordedFailures } from './failures';
import { advanceFencing } from './fencing';
import { type Membership, membershipEvents, membershipOf } from './membership';
import { changesBetween, type Settings, settingsOf } from './settings';

/** What the next input of the same partition is compared with. */
interface State {
  readonly membership: Membership;
  readonly settings: Settings;
  readonly failures: ReadonlyMap<string, FailureEvent>;
  readonly conditions: ReadonlyMap<string, ResourceEvent>;
  readonly fencing: ReadonlyMap<string, FencingEvent>;
  readonly actions: readonly OpenAction[];
}

export class Narrator {
  /** Each event, with the index of the step that shows it. Causes come before their effects. */
  readonly events = new Map<StoryEvent, number>();
  readonly #secrets: Secrets;
  readonly #actions: ActionTracker;
  /** For each node, the last input in which it was a member. During a split each side has its own. */
  readonly #lastSeen = new Map<string, State>();
  readonly #toldFailures = new Set<string>();
  #latest: State | undefined;

  constructor(facts: LogFacts, secrets: Secrets) {
    this.#secrets = secrets;
    this.#actions = new ActionTracker(facts);
  }

  add(step: number, input: Input, result: SchedulerResult, decisions: readonly Decision[]): void {
    const { cluster } = result;
    const before = this.#predecessorOf(cluster);
    const tell = (events: Iterable<StoryEvent>) => {
      for (const event of events) if (!this.events.has(event)) this.events.set(event, step);
    };
    const settings = settingsOf(cluster.cib, this.#secrets);
    const changes = before ? changesBetween(before.settings, settings, this.#secrets) : [];
    const origin = cluster.cib.attributes['update-origin'] ?? null;
    if (changes.length > 0) tell([{ kind: 'configuration', time: input.time, changes, origin }]);
    // The status of such a CIB is only assumed.
    if (input.isSnapshot && !input.hasStatus) {
      this.#remember({ ...(before ?? { ...NOTHING, membership: membershipOf(cluster) }), settings });
      return;
    }

    const membership = membershipOf(cluster);
    const failures = recordedFailures(cluster);
    const conditions = conditionsOf(result);
    const fencing = advanceFencing(before?.fencing ?? new Map(), result);
    // A new DC knows nothing of the nodes that it lost together with the old one.
    for (const event of fencing.values())
      if (event.cause === 'never-seen' && before?.membership.nodes.get(event.node)?.isUp) event.cause = 'left-cluster';
    const actions = this.#actions.advance(before?.actions ?? [], cluster, decisions);
    tell(membershipEvents(cluster, membership, before?.membership));
    tell([...failures].flatMap(([key, event]) => (this.#toldFailures.has(key) ? [] : event)));
    if (before) tell(clearedFailures(before, failures, cluster));
    tell(fencing.values());
    tell([...conditions].flatMap(([key, event]) => (before?.conditions.has(key) ? [] : event)));
    tell(actions.events);
    for (const key of failures.keys()) this.#toldFailures.add(key);
    this.#remember({ membership, settings, failures, conditions, fencing, actions: actions.open });
  }

  /** Returns the resources that don't run at the end. */
  finish(): ResourceEvent[] {
    this.#actions.finish();
    return [...(this.#latest?.conditions.values() ?? [])].filter(({ change }) => change === 'idle');
  }

  /** A node that comes back and is elected at once takes over the quorate partition's history, not its own old one. */
  #predecessorOf(cluster: Cluster): State | undefined {
    const latest = this.#latest?.membership;
    const continuesLatest = latest?.isQuorate && cluster.node(latest.dc ?? '')?.online;
    return (continuesLatest ? undefined : this.#lastSeen.get(cluster.dc?.name ?? '')) ?? this.#latest;
  }

  #remember(state: State): void {
    this.#latest = state;
    for (const [name, { isUp }] of state.membership.nodes) if (isUp) this.#lastSeen.set(name, state);
  }
}

const NOTHING = { failures: new Map(), conditions: new Map(), fencing: new Map(), actions: [] };

/** A node that leaves takes its history with it, which is no clean-up. */
function clearedFailures(before: State, failures: State['failures'], cluster: Cluster): ResourceEvent[] {
  const failing = new Set([...failures.values()].map(({ resource, node }) => `${resource} ${node}`));
  const cleared = [...before.failures.values()].filter(
    ({ resource, node }) =>
      !failing.has(`${resource} ${node}`) &&
      !before.fencing.has(node) &&
      before.membership.nodes.get(node)?.isUp &&
      cluster.node(node)?.online,
  );
  return [...groupBy(cleared, ({ resource }) => resource)].map(([resource, own]) => ({
    kind: 'resource',
    time: cluster.now * 1000,
    resource,
    change: 'cleared',
    nodes: [...new Set(own.map(({ node }) => node))],
    threshold: null,
    why: null,
  }));
}
