/** Derives the trials of a promise from the student's cluster, and runs them one by one. */
import { unitFacts } from '../../../analysis/facts/units';
import type { Service } from '../../../analysis/judge/services';
import type { Baseline } from '../../../analysis/stress/baseline';
import { timesToTry } from '../../../analysis/stress/later-times';
import { faultTitle } from '../../../analysis/stress/messages';
import { type LaterTime, machinesOf } from '../../../analysis/stress/topology';
import type { Fault } from '../../../faults/fault';
import type { Pause } from '../../../kernel/runtime';
import type { Sweep } from '../../../search/plan';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { LabPromise } from '../../format/model';
import { FAULT_NAMES } from '../../format/promise-title';
import type { Failure } from '../failure';
import { isOccupied } from '../occupied';
import { harmfulPair, sweepsOf } from '../timing/withstands';
import { brokenAtRest, brokenByMove, lostGoal, lostWrites, secondHolder, unserved } from './claims';
import { Copy } from './copy';
import type { DerivedKind } from './derived-kind';
import { type DerivedFault, faultKey, faultsOfKind, machinesHitBy, type SingleKind } from './faults';
import { MESSAGES } from './messages';
import { outagesOf, type TrialOutages } from './outages';
import { overdue, playFault } from './play';
import { recoverFrom } from './recovery';
import { holdersOf, leaderOf, servicesOf } from './services';
import { afterMove, afterRestart, atLaterTime, possibleHolders, type Situation } from './situations';

export interface DerivedTrial extends TrialOutages {
  readonly kind: DerivedKind;
  /** It is the recovery from a fault of that kind, which leads to the next trial. */
  readonly isPreparation?: boolean;
  /** What was done to the student's cluster, in order. */
  readonly steps: readonly Translated[];
  readonly failure: Failure | null;
  /** Those of the last step. */
  readonly moments: readonly [World, ...World[]];
  readonly injections?: readonly Fault[];
}

/** A state of the cluster, and the steps that have led to it. */
interface Start {
  readonly baseline: Baseline;
  readonly steps: readonly Translated[];
}

type Trials<Result = void> = AsyncGenerator<DerivedTrial, Result>;

/** At how many moments a pair of faults is tried again after the restart. */
const REPEATED_MOMENTS = 3;

export class Derivation {
  readonly #promise: LabPromise;
  readonly #present: Start;
  readonly #leader: Service | undefined;
  readonly #pause: Pause | undefined;
  /** The faults that were tried on a node while it didn't hold the service. */
  readonly #triedOnSpares = new Set<string>();

  /** `steps` have led from the student's cluster to `baseline`. */
  constructor(promise: LabPromise, baseline: Baseline, pause?: Pause, steps: Start['steps'] = []) {
    this.#promise = promise;
    this.#present = { baseline, steps };
    this.#leader = leaderOf(servicesOf(promise, baseline));
    this.#pause = pause;
  }

  /** The simplest come first. Later ones build on earlier ones, so the caller stops at the first failure. */
  async *trials(): Trials {
    yield* this.#atOneTime();
    const { baseline } = this.#present;
    for (const time of timesToTry(baseline)) yield* this.#later(time);
  }

  /** Rules with dates and scheduled jobs make another cluster of it, so everything is tried again. */
  async *#later(time: LaterTime): Trials {
    const promise = this.#promise;
    const situation = await atLaterTime(this.#present.baseline, time);
    const failure =
      overdue(promise, situation.copy) ?? situation.failure ?? (await lostGoal(promise, situation.baseline.world));
    const title = faultTitle({ kind: 'rule-time', ...time });
    const { baseline, steps } = yield* this.#reach('rule-time', [title], { ...situation, failure });
    yield* new Derivation(promise, baseline, this.#pause, steps).#atOneTime();
  }

  async *#atOneTime(): Trials {
    const kinds = this.#promise.under.filter((kind) => kind !== 'restart');
    for (const kind of kinds) yield* this.#asItStands(kind);
    yield* this.#pairs(this.#present);

    const restarted = yield* this.#restart();
    const starts = [restarted];
    for (const machine of this.#otherHolders(restarted)) {
      const moved = yield* this.#move(restarted, machine);
      if (moved && this.#holds(moved, [machine])) starts.push(moved);
    }

    for (const start of starts) {
      const neverHolds = ({ machines }: DerivedFault) => !starts.some((each) => this.#holds(each, machines));
      const isDue = (fault: DerivedFault) =>
        this.#holds(start, fault.machines) ||
        !this.#triedOnSpares.has(faultKey(fault)) ||
        (start === restarted && neverHolds(fault));
      for (const kind of kinds)
        for (const fault of this.#faults(kind, start).filter(isDue)) yield* this.#try(start, kind, fault);
      yield* this.#pairs(start);
    }
  }

  #holds({ baseline }: Start, machines: readonly string[]): boolean {
    return holdersOf(baseline, this.#leader).some((holder) => machines.includes(holder));
  }

  #hitsHolderOnly(start: Start, { first, second = first }: Sweep): boolean {
    return [first, second].every(
      (each) => each.kind === 'repair' || each.kind === 'kill' || this.#holds(start, machinesHitBy(each)),
    );
  }

  #otherHolders(start: Start): string[] {
    const { served, under, underBoth, on } = this.#promise;
    const mayBeHit = (machine: string) => under.some((kind) => kind !== 'restart') && (on?.includes(machine) ?? true);
    const possible = this.#leader ? possibleHolders(this.#present.baseline, this.#leader) : [];
    return possible.filter((machine) => !this.#holds(start, [machine]) && (served || underBoth || mayBeHit(machine)));
  }

  /** Those that hit the holder come first. */
  #faults(kind: SingleKind, start: Start): DerivedFault[] {
    const rank = ({ machines }: DerivedFault) => Number(!this.#holds(start, machines));
    return faultsOfKind(kind, this.#promise, start.baseline).sort((a, b) => rank(a) - rank(b));
  }

  /** Every fault of a kind, and one more after each recovery from a fault of the holder. */
  async *#asItStands(kind: SingleKind): Trials {
    const present = this.#present;
    const faults = this.#faults(kind, present);
    if (faults.length === 0)
      return yield this.#refusal(kind, present, { reason: MESSAGES.nothingToHit(FAULT_NAMES[kind]), isUnjudged: true });

    for (const fault of faults) {
      const recovers = fault === faults[0] || this.#holds(present, fault.machines);
      const end = yield* this.#try(present, kind, fault, recovers);
      if (recovers) yield* this.#again(kind, end);
    }
  }

  async *#again(kind: SingleKind, recovered: Start): Trials {
    // A fault that the service rode out may have left the spare node unfit, which only a takeover shows.
    const [spare] = this.#otherHolders(recovered);
    const hasStayed = this.#holds(recovered, holdersOf(this.#present.baseline, this.#leader));
    const start = (spare && hasStayed && (yield* this.#move(recovered, spare))) || recovered;
    const next = this.#faults(kind, start).at(this.#leader ? 0 : -1);
    if (next) yield* this.#try(start, kind, next);
  }

  /** Returns the state in which the trial ends. */
  async *#try(start: Start, kind: SingleKind, fault: DerivedFault, recovers = false): Trials<Start> {
    const promise = this.#promise;
    const copy = new Copy(start.baseline, this.#pause);
    const { fork } = copy;
    if (!this.#holds(start, fault.machines)) this.#triedOnSpares.add(faultKey(fault));

    const steps = [...start.steps, fault.title];
    const failure = await playFault(promise, kind, fault, copy);
    yield { kind, steps, failure, moments: copy.moments, injections: fault.injections, ...outagesOf(promise, copy) };
    if (!recovers && !promise.keepsGoals) return { steps, baseline: fork.asBaseline() };

    const stuck = await recoverFrom(fault, copy);
    if (promise.keepsWrites) fork.write();
    const situation = { copy, baseline: fork.asBaseline(), failure: stuck ?? (await lostGoal(promise, fork.world)) };
    return yield* this.#reach(kind, [...steps, MESSAGES.recovery], situation);
  }

  async *#restart(): Trials<Start> {
    const { baseline, steps } = this.#present;
    const situation = await afterRestart(baseline);
    const { fork } = situation.copy;
    // A goal that was lost is usually the cause of whatever else went wrong.
    let failure = (await lostGoal(this.#promise, fork.world)) ?? situation.failure;
    if (this.#promise.under.includes('restart')) {
      const startedByHand = machinesOf(baseline.topology, baseline.world).find(
        (node) => node.corosync && !unitFacts(node, 'pacemaker').enabled,
      );
      failure ??= startedByHand
        ? { reason: MESSAGES.notEnabled(startedByHand.name) }
        : await brokenAtRest(this.#promise, fork);
    }
    return yield* this.#reach('restart', [...steps, MESSAGES.restart], { ...situation, failure });
  }

  /** Returns nothing if the student's configuration never lets the service go there, or the promise isn't about that. */
  async *#move(start: Start, machine: string): Trials<Start | undefined> {
    const service = this.#leader as Service;
    const isPromised = this.#promise.served !== undefined;
    const steps = [...start.steps, MESSAGES.move(service.id, machine)];
    const moved = await afterMove(start.baseline, service, machine);
    if (moved && !moved.failure && (this.#promise.on?.includes(machine) ?? true)) {
      const failure = await brokenByMove(this.#promise, start.baseline.world, moved.held);
      if (failure) yield { kind: 'move', steps, failure, moments: [start.baseline.world, moved.held] };
    }
    if (moved && (isPromised || !moved.failure)) return yield* this.#reach('move', steps, moved);

    if (isOccupied(start.baseline, service.id, machine)) return undefined;

    if (isPromised && (await afterMove(this.#present.baseline, service, machine))) {
      const symptom = { kind: 'restriction', resource: service.id, node: machine } as const;
      yield this.#refusal(
        'move',
        { ...start, steps },
        { reason: MESSAGES.noLongerMoves(service.id, machine), symptom },
      );
    }
    return undefined;
  }

  /** The way into a situation is a trial too. */
  async *#reach(kind: DerivedKind, steps: Start['steps'], { copy, baseline, failure }: Situation): Trials<Start> {
    const promise = this.#promise;
    const broken =
      failure ?? secondHolder(promise, copy) ?? unserved(promise, copy.fork) ?? lostWrites(promise, copy.fork, true);
    yield { kind, isPreparation: steps.at(-1) === MESSAGES.recovery, steps, failure: broken, moments: copy.moments };
    return { steps, baseline };
  }

  /** A full search takes seconds, so only the first is one. The others keep to the holder, and to coarser moments. */
  async *#pairs(start: Start): Trials {
    const { underBoth } = this.#promise;
    if (!underBoth) return;
    const { baseline } = start;
    for (const order of underBoth[0] === underBoth[1] ? [underBoth] : [underBoth, underBoth.toReversed()]) {
      const title = MESSAGES.search(order.map((kind) => FAULT_NAMES[kind]));
      const sweeps = sweepsOf(order, baseline);
      // A brief fault is never the first, so the reverse order may have nothing to try.
      if (order !== underBoth && sweeps.length === 0) continue;

      const isPresent = start === this.#present;
      const isWanted = (sweep: Sweep) =>
        (isPresent && order === underBoth) || (sweep.pass === 0 && this.#hitsHolderOnly(start, sweep));
      const failure = sweeps.some(({ second }) => second)
        ? await harmfulPair(
            sweeps.filter(isWanted),
            baseline,
            baseline.world.now,
            this.#pause,
            isPresent ? undefined : REPEATED_MOMENTS,
          )
        : { reason: MESSAGES.nothingToHit(title), isUnjudged: true };
      yield {
        kind: 'pairs',
        steps: [...start.steps, title],
        failure,
        moments: [baseline.world, ...(failure?.scenario?.moments ?? [])],
      };
    }
  }

  #refusal(kind: DerivedKind, { steps, baseline }: Start, failure: Failure): DerivedTrial {
    return { kind, steps, failure, moments: [baseline.world] };
  }
}
