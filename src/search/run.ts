import { type Kill, nextKills, RESOURCE_KILLED } from '../analysis/judge/kills';
import { holderOf, runsOn } from '../analysis/judge/roles';
import { isAwaited } from '../analysis/recovery/events';
import { pendingText } from '../analysis/recovery/messages';
import { isMembershipPending } from '../analysis/recovery/waits';
import { QUIET_MS, type Readiness, RecoveryWatch, type WatchedTrial } from '../analysis/recovery/watch';
import { type Baseline, forkOf } from '../analysis/stress/baseline';
import { faultsToKeepDead } from '../analysis/stress/dead-machines';
import { machinesOf } from '../analysis/stress/topology';
import type { Fault } from '../faults/fault';
import { injectFault } from '../faults/inject';
import { newEntries } from '../faults/watchers/watcher';
import { record } from '../kernel/history';
import { weakMemoize } from '../kernel/memoize';
import { recordsOf } from '../machine/process-records';
import type { Sandbox } from '../simulation/scripts/sandbox';
import { MistakeError } from '../text/mistake';
import type { Translated } from '../text/translated';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { applyChance, type Chance, hasRandomDelay } from './chance';
import { assessed, type Clients, connect, looked, lostWrites, written } from './clients';
import { injectionsOfAction, isPossible } from './faults';
import { type Harm, harmsIn, isOutage } from './harm';
import { quorumOf } from './quorum';
import type { Action, Schedule, Step } from './schedule';
import { stateKey } from './state-key';

/** States are compared, and clients write, when the cluster has nothing to do for this long. */
const LULL_MS = 400;
const POLL_MS = 10_000;

export interface Outcome {
  /** The first of each kind, and each service that is down. */
  readonly harms: readonly Harm[];
  /** The nodes that have quorum at the end. */
  readonly quorate: readonly string[];
  /** A node has the votes for quorum, and only an optional `wait_for_all` withholds it. */
  readonly waitsForAll?: boolean;
  /** The copy used up its work budget, or the cluster had not finished reacting, so the end is unknown. */
  readonly isUnfinished?: true;
  /** Says what the cluster was still waiting for. */
  readonly pending?: Translated;
}

/** What a run does to its world, as a line of a transcript. */
export type Input =
  | { readonly fault: Fault }
  | { readonly node: string; readonly cmd: string }
  | { readonly chance: Omit<Chance, 'leadMs'> }
  | { readonly clients: 'write' };

/** What a run knows beyond its world. The fields are replaced, never changed, so a shallow copy forks it. */
interface Progress {
  /** The world that was last looked at. */
  world: World;
  /** The world after the last input or history entry. */
  changed: World;
  /** The time of the first fault. */
  origin: Millis;
  stepsDone: number;
  /** The cluster's waits since the latest step. */
  watch: RecoveryWatch;
  clients: Clients;
  harms: readonly Harm[];
  kills: readonly Kill[];
  /** Machines that stay off, even if fencing switches them on. */
  dead: readonly string[];
  /** Something has happened since the last lull. */
  isDirty: boolean;
  /** Where the services ran, and who could reach whom, at the last write. */
  placement: string;
  /** Who has had a promoted instance while another node was away, and whether it still waited for that replica. */
  loneWriters: readonly string[];
  /** The seed, until the first fencing has shown what it draws. */
  seed?: number;
}

export type Checkpoint = Readonly<Progress>;

export interface Listener {
  /** Called after each instant. */
  instant?(run: Run): void;
  /** Called in each lull. An answer is what is known to follow this state, and ends the run. */
  lull?(key: number, harms: readonly Harm[]): Outcome | undefined;
  input?(input: Input, from: Millis, to: Millis): void;
  action?(action: Action, now: Millis): void;
}

const hasAgent = weakMemoize((processes: Machine['processes']) =>
  recordsOf(processes).some(({ execute }) => execute?.call !== undefined || execute?.fenceRun !== undefined),
);

const hasProgram = ({ processes }: Machine) => recordsOf(processes).some(({ execute, session }) => execute || session);

const peerDisks = (drbd: Machine['drbd'] = {}) => Object.values(drbd).map(({ peer }) => peer?.disk);

const nextTimer = (world: World): number =>
  world.queue.find((event) => isAwaited(world, event))?.time ?? Number.POSITIVE_INFINITY;

/** Asking at every instant would cost too much. Whether an outage is too long shows at the fault and near the limit. */
const mayTimeOutage = ({ since, horizon, world }: RecoveryWatch): boolean =>
  world.now === since || world.now >= horizon - QUIET_MS;

export class Run {
  readonly #baseline: Baseline;
  readonly #sandbox: Sandbox;
  readonly #listener: Listener;
  readonly #progress: Progress;
  readonly #trial: WatchedTrial = {
    assess: (watch) => this.#assess(watch),
    staysQuietUntil: () => !this.#baseline.hasJobs && this.#awaitsNothing(),
  };

  constructor(baseline: Baseline, listener: Listener = {}, from?: Checkpoint) {
    this.#baseline = baseline;
    this.#listener = listener;
    this.#sandbox = forkOf(from?.world ?? baseline.world);
    const { world, runtime } = this.#sandbox;
    this.#progress = from
      ? { ...from }
      : {
          world,
          changed: world,
          origin: world.now,
          stepsDone: 0,
          watch: RecoveryWatch.from(world),
          clients: connect(runtime, baseline.observation),
          harms: [],
          kills: [],
          dead: [],
          isDirty: false,
          placement: '',
          loneWriters: [],
        };
  }

  get world(): World {
    return this.#sandbox.world;
  }

  /** Since the first fault. */
  get elapsedMs(): Millis {
    return this.world.now - this.#progress.origin;
  }

  /** After an impossible step, this is its index. */
  get stepsDone(): number {
    return this.#progress.stepsDone;
  }

  /** Null while an agent's program runs, since a fork would start it again. */
  checkpoint(): Checkpoint | null {
    return Object.values(this.world.machines).some(({ processes }) => hasAgent(processes))
      ? null
      : { ...this.#progress };
  }

  /**
   * Takes the steps that are still to come, and lets the cluster settle. Null if one of them is impossible. Unless
   * `isWhole`, the run ends at the first harm that nothing can excuse.
   */
  async play({ chance, steps }: Schedule, isWhole = false): Promise<Outcome | null> {
    try {
      if (this.#progress.stepsDone === 0) await this.#begin(chance);
      return await this.#follow(steps, isWhole);
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return { harms: [], quorate: [], isUnfinished: true };
    }
  }

  /** Waits until a time before the first fault. Null if a program runs then, since a fork would start it again. */
  async idle(untilMs: Millis): Promise<Checkpoint | null> {
    try {
      if (this.elapsedMs === 0) await this.#write();
      if (untilMs > 0) await this.#sandbox.wait(untilMs - this.elapsedMs);
    } catch (error) {
      if (!(error instanceof MistakeError)) throw error;
      return null;
    }

    this.#look();
    return Object.values(this.world.machines).some(hasProgram) ? null : { ...this.#progress };
  }

  async #begin(chance?: Chance): Promise<void> {
    if (this.elapsedMs === 0) await this.#write();
    if (!chance) return;
    const { leadMs, ...draw } = chance;
    await this.#sandbox.wait(leadMs - this.elapsedMs);
    this.#sandbox.runtime.transact((world) => applyChance(world, draw));
    this.#tell({ chance: draw });
    this.#progress.origin = this.world.now;
    if (hasRandomDelay(this.#baseline.world)) this.#progress.seed = draw.seed;
  }

  async #follow(steps: readonly Step[], isWhole: boolean): Promise<Outcome | null> {
    const [progress, { runtime }] = [this.#progress, this.#sandbox];
    for (;;) {
      const step = steps[progress.stepsDone];
      const due = progress.origin + (step?.atMs ?? Number.POSITIVE_INFINITY);
      if (step && due <= this.world.now) {
        progress.watch = RecoveryWatch.from(this.world);
        if (!(await this.#perform(step.action))) return null;
        progress.stepsDone++;
        progress.changed = this.world;
        await runtime.run(this.world.now);
      } else if (!step && (await progress.watch.verdictOn(this.#trial)) !== 'go-on') return this.#finish();
      else {
        const next = Math.min(runtime.nextTime ?? due, due, this.world.now + POLL_MS);
        progress.isDirty ||= nextTimer(this.world) <= next;
        await runtime.run(next);
      }
      if (this.#keepDead()) await runtime.run(this.world.now);
      this.#look();
      progress.watch = progress.watch.at(this.world);
      const known = this.#isLull() ? await this.#rest(steps[progress.stepsDone]) : undefined;
      if (known) return { ...known, harms: this.#add(known.harms) };
      this.#listener.instant?.(this);
      if (!isWhole && !progress.harms.every(isOutage))
        return { harms: progress.harms.filter((harm) => !isOutage(harm)), quorate: [] };
    }
  }

  async #perform(action: Action): Promise<boolean> {
    const progress = this.#progress;
    this.#listener.action?.(action, this.world.now);
    if (action.kind === 'kill') return this.#kill(action.resource);
    if (action.kind === 'power-off') progress.dead = [...progress.dead, action.machine].sort();
    if (action.kind === 'repair' && action.of.kind === 'power-off') progress.dead = [];
    return injectionsOfAction(action).every((fault) => this.#inject(fault));
  }

  #inject(fault: Fault): boolean {
    const isDone =
      isPossible(this.world, fault) && this.#sandbox.runtime.transact((world) => injectFault(world, fault)) === null;
    if (isDone) this.#tell({ fault });
    return isDone;
  }

  /** What has no process is stopped by its agent, behind the cluster's back. */
  async #kill(resource: string): Promise<boolean> {
    const machine = holderOf(machinesOf(this.#baseline.topology, this.world), resource)?.name;
    if (!machine) return false;
    if (this.#inject({ kind: 'process', machine, resource, action: 'kill' })) return true;
    const [from, command] = [this.world.now, `crm_resource --resource ${resource} --force-stop --force`];
    this.#sandbox.runtime.transact((world) => record(world, RESOURCE_KILLED, machine, { resource }));
    const { status } = await this.#sandbox.type({ machine, command });
    this.#tell({ node: machine, cmd: command }, from);
    return status === 0;
  }

  #tell(input: Input, from = this.world.now): void {
    this.#listener.input?.(input, from, this.world.now);
  }

  #keepDead(): boolean {
    const faults = faultsToKeepDead(this.world, this.#progress.dead, this.#sandbox.runtime.nextTime ?? this.world.now);
    for (const fault of faults) this.#inject(fault);
    return faults.length > 0;
  }

  #look(): void {
    const [progress, { world }] = [this.#progress, this];
    const before = progress.world;
    progress.world = world;
    if (world.history === before.history) return;
    progress.changed = world;
    progress.isDirty = true;
    progress.kills = nextKills(progress.kills, before, world);
    if (newEntries(before, world).some(({ kind }) => kind === 'pacemaker.fenced')) progress.seed = undefined;
    this.#add(harmsIn(this.#baseline, world));
  }

  #add(harms: readonly Harm[]): readonly Harm[] {
    const progress = this.#progress;
    for (const harm of harms)
      if (harm.kind === 'stays-down' || !progress.harms.some(({ kind }) => kind === harm.kind))
        progress.harms = [...progress.harms, harm];
    return progress.harms;
  }

  #isLull(): boolean {
    return this.#progress.isDirty && nextTimer(this.world) - this.world.now >= LULL_MS;
  }

  async #rest(pending?: Step): Promise<Outcome | undefined> {
    const progress = this.#progress;
    const { dead, kills, loneWriters, seed, harms } = progress;
    const due = pending && progress.origin + pending.atMs;
    const context = { dead, due, facts: [kills, loneWriters, seed, pending?.action] };
    // The second action is what is being tried, so no run is merged before it.
    const isComparable = !pending || progress.stepsDone > 1;
    const known = isComparable ? this.#listener.lull?.(stateKey(this.world, context), harms) : undefined;
    if (!known) await this.#write();
    progress.isDirty = false;
    return known;
  }

  /** One write for each placement shows all that can be lost, and each makes every monitor run again. */
  async #write(isLast = false): Promise<void> {
    const [progress, { runtime }] = [this.#progress, this.#sandbox];
    const { expected, workload } = progress.clients;
    if (workload.isIdle) return;
    const nodes = machinesOf(this.#baseline.topology, this.world);
    const holders = expected.map((service) => nodes.flatMap((each) => (runsOn(each, service) ? each.name : [])));
    const promoted = holders.filter((_, at) => expected[at]?.kind === 'promotable').flat();
    const replicas = nodes.map(({ power, drbd }) => [power, peerDisks(drbd)]);
    const placement = [holders.join('|'), promoted.length > 0 && [this.world.faults.length, replicas]].join();
    if (placement === progress.placement && !isLast) return;
    progress.placement = placement;
    if (holders.flat().length === 0) return;
    const writers = nodes.flatMap(({ name, drbd }) => (promoted.includes(name) ? `${name} ${peerDisks(drbd)}` : []));
    if (this.world.faults.length > 0 || nodes.some(({ power }) => power !== 'running'))
      progress.loneWriters = [...new Set([...progress.loneWriters, ...writers])];
    progress.clients = written(progress.clients, runtime);
    this.#tell({ clients: 'write' });
    this.#add(lostWrites(progress.clients));
    await runtime.run(this.world.now);
    this.#look();
  }

  #assess(watch: RecoveryWatch): Readiness {
    const progress = this.#progress;
    const changedAt = progress.changed.now;
    const isCalm = watch.isCalm(changedAt);
    if (isCalm || mayTimeOutage(watch)) progress.clients = looked(progress.clients, this.world);
    if (!isCalm) return 'busy';

    if (assessed(progress.clients, watch).down.length === 0) return 'ready';
    return watch.isLate && this.world.now - changedAt >= QUIET_MS ? 'failed' : 'busy';
  }

  /** Running ahead would cost too much for thousands of schedules, so the queue of events is read instead. */
  #awaitsNothing(): boolean {
    const { world } = this;
    const { changed } = this.#progress;
    // A timer that was set in the quiet time is only a retry.
    const isWaiting = world.queue.some((event) => event.sequence < changed.sequence && isAwaited(world, event));
    return !(isWaiting || isMembershipPending(world));
  }

  async #finish(): Promise<Outcome> {
    await this.#write(true);
    const { clients, harms, watch } = this.#progress;
    const { down, overdue, pending } = assessed(looked(clients, this.world), watch);
    const missed = new Set([...down, ...overdue.map(({ service }) => service)]);

    return {
      harms: [...harms, ...[...missed].map(({ id }): Harm => ({ kind: 'stays-down', service: id }))],
      ...quorumOf(machinesOf(this.#baseline.topology, this.world)),
      ...(pending && { isUnfinished: true, pending: pendingText(pending) }),
    };
  }
}
