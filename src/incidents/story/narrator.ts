/** Finds what changed from one input to the next, and keeps what each shows of the resources. */

import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import { Sightings } from '../evidence/sightings';
import type { Secrets } from '../secrets';
import { conditionsOf } from './conditions';
import type { AttributeEvent, ResourceEvent, StoryEvent } from './events';
import { type Membership, membershipEvents, membershipOf } from './membership';
import { changesBetween, type Settings, settingsOf } from './settings';

/** What the next input of the same partition is compared with. */
interface State {
  readonly membership: Membership;
  readonly settings: Settings;
  readonly failures: readonly { readonly resource: string; readonly node: string }[];
  readonly conditions: ReadonlyMap<string, ResourceEvent>;
  /** Of the nodes that are online and not to be fenced. */
  readonly attributes: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

/** The cluster keeps these for itself, or they are told as events of the node or of the configuration. */
const UNTOLD = /^(#(?!health)|fail-count-|last-failure-|shutdown$|terminate$|probe_complete$|standby$|maintenance$)/;

export class Narrator {
  /** Causes come before their effects. */
  readonly events: StoryEvent[] = [];
  /** By step. */
  readonly memberships = new Map<number, Membership>();
  readonly sightings = new Sightings();
  readonly #secrets: Secrets;
  /** For each node, the last input in which it was a member. During a split each side has its own. */
  readonly #lastSeen = new Map<string, State>();
  #latest: State | undefined;

  constructor(secrets: Secrets) {
    this.#secrets = secrets;
  }

  /** Without `hasStatus`, the status of the CIB is only assumed. */
  add(step: number, time: number, result: SchedulerResult, hasStatus: boolean): void {
    const { cluster } = result;
    const at = { time, sources: [step] };
    const before = this.#predecessorOf(cluster);
    const settings = settingsOf(cluster.cib);
    const changes = before ? changesBetween(before.settings, settings, this.#secrets) : [];
    const origin = cluster.cib.attributes['update-origin'] ?? null;
    if (changes.length > 0) this.events.push({ kind: 'configuration', ...at, changes, origin, isLogged: false });
    const membership = membershipOf(cluster, time);
    if (!hasStatus) {
      if (before) this.#remember({ ...before, settings });
      return;
    }

    const failures = cluster.failures.map(({ resource, node }) => ({ resource: resource.baseId, node: node.name }));
    const conditions = conditionsOf(result, at);
    const sound = cluster.nodes.filter(({ online, unclean }) => online && !unclean);
    const state = {
      membership,
      settings,
      failures,
      conditions,
      attributes: new Map(sound.map((node) => [node.name, node.attributes])),
    };
    this.events.push(...membershipEvents(cluster, step, membership, before?.membership));
    if (before) this.events.push(...clearedFailures(before, state, step));
    if (before && changes.length === 0) this.events.push(...this.#changedAttributes(before, state, step));
    this.events.push(...[...conditions].flatMap(([key, event]) => (before?.conditions.has(key) ? [] : event)));
    this.memberships.set(step, membership);
    this.sightings.add(step, time, cluster);
    this.#remember(state);
  }

  #changedAttributes(before: State, now: State, step: number): AttributeEvent[] {
    const at = { kind: 'attribute', time: now.membership.time } as const;
    return [...now.attributes].flatMap(([node, values]) =>
      [...values].flatMap(([name, value]) => {
        const was = before.attributes.get(node)?.get(name);
        const isNew = was === undefined && !(name.startsWith('#health') && before.attributes.has(node));
        if (isNew || was === value || UNTOLD.test(name)) return [];
        const [from, to] = [
          was === undefined ? null : this.#secrets.shown(name, was),
          this.#secrets.shown(name, value),
        ];
        return { ...at, sources: [step], node, setting: name, parameter: name, before: from, after: to };
      }),
    );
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

/** A node that leaves takes its history with it, which is no clean-up. */
function clearedFailures(before: State, now: State, step: number): ResourceEvent[] {
  const failing = new Set(now.failures.map(({ resource, node }) => `${resource} ${node}`));
  const cleared = before.failures.filter(
    ({ resource, node }) =>
      !failing.has(`${resource} ${node}`) && before.attributes.has(node) && now.attributes.has(node),
  );
  return [...Map.groupBy(cleared, ({ resource }) => resource)].map(([resource, own]) => ({
    kind: 'resource',
    time: now.membership.time,
    resource,
    change: 'cleared',
    nodes: [...new Set(own.map(({ node }) => node))],
    threshold: null,
    why: null,
    sources: [step],
  }));
}
