/** Follows the fencing of each node from the decision or the request to its result. */

import { shortNode } from '../../analysis/why/sentence';
import { type Plan, sourcesFor } from '../evidence/plans';
import { between, byTime } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import type { Secrets } from '../secrets';
import {
  type DeviceResult,
  type FailedOperation,
  type FailureEvent,
  type FenceNeed,
  type FencingEvent,
  isAttempted,
} from './events';
import type { Membership } from './membership';

/** Nodes log one result at slightly different times. */
const SAME_RESULT_MS = 10_000;
/** How long an attempt may take. */
const ATTEMPT_MS = 300_000;

/** `pacemaker-controld` of `pacemaker-controld.353@node3`. */
const programOf = (client: string) => client.replace(/[.@].*/, '');
const isController = (client: string) => /^(pacemaker-controld|crmd)/.test(client);

/** People mask a domain differently from line to line. One run of stonith_admin fences only one node. */
const isRespelled = (a: Fact<'fence-result'>, b: Fact<'fence-result'>) =>
  a.node !== b.node &&
  shortNode(a.node) === shortNode(b.node) &&
  !isController(a.client) &&
  a.client.split('@')[0] === b.client.split('@')[0] &&
  b.time - a.time < SAME_RESULT_MS;

export interface FencingSources {
  readonly plans: readonly Plan[];
  readonly facts: LogFacts;
  readonly failures: readonly FailureEvent[];
  readonly secrets: Secrets;
  /** What a step shows of the nodes. */
  membershipAt(step: number): Membership | undefined;
  levelOf(node: string, device: string): number | null;
}

export function fencingEvents(sources: FencingSources): FencingEvent[] {
  const { plans, facts } = sources;
  const tracker = new FencingTracker(sources);
  const signals = [
    ...plans.map((plan) => ({ time: plan.time, plan })),
    ...facts.of('fence-request', 'device-result', 'fence-result').map((fact) => ({ time: fact.time, fact })),
  ];
  for (const signal of signals.sort(byTime)) {
    if ('plan' in signal) tracker.decide(signal.plan);
    else if (signal.fact.kind === 'fence-request') tracker.request(signal.fact);
    else if (signal.fact.kind === 'device-result') tracker.tryDevice(signal.fact);
    else tracker.conclude(signal.fact);
  }
  return tracker.finish();
}

class FencingTracker {
  readonly #sources: FencingSources;
  readonly #events: FencingEvent[] = [];
  readonly #open = new Set<FencingEvent>();
  /** Those that a fencer has been asked for. */
  readonly #requested = new Set<FencingEvent>();
  /** How many failures each daemon has reported of each event. */
  readonly #reports = new Map<FencingEvent, Map<string, number>>();
  readonly #lastResult = new Map<string, Fact<'fence-result'>>();
  readonly #succeededAt = new Map<DeviceResult, number>();

  constructor(sources: FencingSources) {
    this.#sources = sources;
  }

  decide(plan: Plan): void {
    for (const event of this.#open)
      if (!plan.fencing.some(({ node }) => node === event.node)) this.#release(event, plan);
    for (const need of plan.fencing) {
      const event = this.#find(need.node, need.obstacle === null) ?? this.#begin(need, plan.time);
      // A lost node's controller may be missed a moment before the node is.
      const wasEarly =
        event.cause === 'controller-lost' && need.cause === 'left-cluster' && plan.time - event.time <= 2_000;
      if (wasEarly) event.cause = need.cause;
      if (event.decidedBy === null) event.sources.push(...sourcesFor(plan, [need.node]));
      event.decidedBy ??= plan.dc;
    }
  }

  request({ node, action, client, time, source }: Fact<'fence-request'>): void {
    const event = this.#find(node, true) ?? this.#beginFor(node, action, client, time);
    if (!this.#requested.has(event)) event.sources.push(source);
    this.#requested.add(event);
  }

  tryDevice({ node, device, isOk, time, witness, source }: Fact<'device-result'>): void {
    const begun = this.#find(node, true) ?? this.#recent(node, time);
    // An attempt may go on after another, or an administrator, has settled the matter.
    if (!begun && time - (this.#lastResult.get(node)?.time ?? Number.NEGATIVE_INFINITY) < ATTEMPT_MS) return;
    const event = begun ?? this.#beginFor(node, 'reboot', '', time);
    const known = event.devices.find((each) => each.device === device);
    const result = known ?? {
      device,
      level: this.#sources.levelOf(node, device),
      failures: 0,
      error: null,
      hasSucceeded: false,
    };
    if (!known) event.devices.push(result);
    if (!known) event.sources.push(source);
    if (isOk && time - (this.#succeededAt.get(result) ?? time) > 3_000) result.successes = (result.successes ?? 1) + 1;
    if (isOk && this.#sources.facts.isWhole(witness)) this.#succeededAt.set(result, time);
    if (isOk) result.hasSucceeded = true;
    else result.failures++;
    if (!isOk) result.error = this.#agentError(time - SAME_RESULT_MS, time, witness) ?? result.error;
  }

  conclude(fact: Fact<'fence-result'>): void {
    const { node, action, by, client, result, time, witness, source } = fact;
    const isOk = result.startsWith('OK');
    const last = this.#lastResult.get(node);
    const open = this.#find(node, true);
    const isEcho = last?.client === client && last.result.startsWith('OK') === isOk && last.by === by;
    // Every node logs each result, one that was away even much later. An attempt may also time out after another has succeeded.
    if (isEcho && (!open || (isOk && time - last.time < SAME_RESULT_MS && !this.#requested.has(open)))) return;
    if (!open && (this.#recent(node, time) || (!isOk && last && time - last.time < ATTEMPT_MS))) return;
    if (!open && [...this.#lastResult.values()].some((each) => isRespelled(each, fact))) return;
    this.#lastResult.set(node, fact);
    const isConfirmed = by === 'a human';
    const event =
      open ?? (isConfirmed ? this.#find(node, false) : undefined) ?? this.#beginFor(node, action, client, time);
    this.#requested.add(event);
    if (isOk) {
      Object.assign(event, isConfirmed ? { outcome: 'confirmed' } : { outcome: 'done', by: by || null, action }, {
        doneAt: time,
      });
      event.sources.unshift(source);
      for (const each of this.#open) if (each.node === node) this.#open.delete(each);
      return;
    }
    const reports = this.#reports.get(event) ?? new Map<string, number>();
    const reporter = `${witness} ${source.daemon}`;
    this.#reports.set(event, reports.set(reporter, (reports.get(reporter) ?? 0) + 1));
    if (event.failedAttempts === 0) event.sources.unshift(source);
    event.outcome = 'failed';
    event.failedAttempts = Math.max(...reports.values());
    event.error =
      this.#agentError(event.time, time + 1_000) ??
      (reports.get(reporter) === 1 ? event.error : null) ??
      this.#sources.secrets.quote(result);
    if (event.cause === 'client') this.#open.delete(event);
  }

  finish(): FencingEvent[] {
    const done = this.#events
      .flatMap((event) => (event.doneAt === null ? [] : { time: event.doneAt, event }))
      .sort(byTime);
    const doneNear = (node: string, time: number) =>
      between(done, time - 2_999, time + 2_999).flatMap(({ event }) => (event.node === node ? event : []));
    const events = this.#events.filter((event) => {
      // The scheduler may run once more before it hears of the result.
      const isStale = !this.#requested.has(event) && doneNear(event.node, event.time).some((other) => other !== event);
      // While a cluster starts, the nodes that are still to come are unclean.
      const isStartUp = event.cause === 'never-seen' && !this.#requested.has(event) && !isAttempted(event);
      // In logs with whole seconds, another node's line about a quick fencing may be sorted before the DC's decision.
      const isEarlyEcho =
        event.cause === 'logged' && doneNear(event.node, event.doneAt ?? 0).some(({ cause }) => cause !== 'logged');
      return !isStale && !isStartUp && !isEarlyEcho;
    });
    for (const event of events) event.failure ??= this.#failureBehind(event);
    return events;
  }

  /** A later run of the scheduler no longer wants the node fenced. */
  #release(event: FencingEvent, { time, dc, step, sources, isHypothetical }: Plan): void {
    const membership = step === null ? undefined : this.#sources.membershipAt(step);
    // The other side of a split never wanted it.
    if ((event.cause === 'client' && !event.decidedBy) || (dc !== event.decidedBy && !membership?.isQuorate)) return;
    if (dc === event.node && this.#requested.has(event) && time - event.time < SAME_RESULT_MS && !isHypothetical)
      return;
    this.#open.delete(event);
    event.cleanAt = time;
    if (!membership || !isAttempted(event)) return;
    const node = membership.nodes.get(event.node);
    if (node?.isMember && event.outcome === 'unconfirmed') event.outcome = 'returned';
    // A partition without quorum may have stopped wanting it only because it cannot fence, as after its DC has booted.
    if (!node?.isMember && membership.canFence && membership.isQuorate && event.decidedBy !== null)
      event.outcome = 'done';
    event.sources.push(...sources.slice(0, 1));
  }

  #find(node: string, wasAttempted: boolean): FencingEvent | undefined {
    return [...this.#open].find((event) => event.node === node && isAttempted(event) === wasAttempted);
  }

  #recent(node: string, time: number): FencingEvent | undefined {
    const event = this.#events.findLast((each) => each.node === node && each.doneAt !== null);
    return event && time - (event.doneAt ?? 0) < SAME_RESULT_MS ? event : undefined;
  }

  #begin({ obstacle, ...need }: FenceNeed, time: number): FencingEvent {
    const event: FencingEvent = {
      kind: 'fencing',
      time,
      ...need,
      outcome: obstacle ?? 'unconfirmed',
      ...{ decidedBy: null, ownLog: null, by: null, doneAt: null, cleanAt: null, failedAttempts: 0, error: null },
      devices: [],
      sources: [],
    };
    this.#events.push(event);
    this.#open.add(event);
    return event;
  }

  /** For a fencing whose decision is not among the files. */
  #beginFor(node: string, action: string, client: string, time: number): FencingEvent {
    const isManual = client !== '' && !isController(client);
    const cause = isManual
      ? ({ cause: 'client', about: programOf(client) } as const)
      : ({ cause: 'logged', about: null } as const);
    return this.#begin({ node, action, ...cause, failure: null, obstacle: null }, time);
  }

  /** An agent's last error line is often only "Please use '-h' for usage". */
  #agentError(from: number, to: number, node?: string): string | null {
    const printed = between(this.#sources.facts.of('agent-error'), from, to);
    const error = printed.findLast(
      ({ text, witness }) => !text.includes('usage') && text !== '' && witness === (node ?? witness),
    );
    return error ? this.#sources.secrets.quote(error.text) : null;
  }

  #failureBehind({ node, cause, about, time }: FencingEvent): FailedOperation | null {
    if (cause !== 'resource-failed') return null;
    const before = between(this.#sources.failures, time - ATTEMPT_MS, time + 1_000);
    const found = before.findLast((each) => each.node === node && each.resource === about);
    if (!found) return null;
    const { kind, time: _, sources, ...failure } = found;
    return failure;
  }
}
