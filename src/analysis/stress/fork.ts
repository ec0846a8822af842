import type { Fault } from '../../faults/fault';
import { injectFault } from '../../faults/inject';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import type { Translated } from '../../text/translated';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { Workload } from '../clients/workload';
import type { Service } from '../judge/services';
import { type Assessment, assessTrial, type TrialRecord } from '../recovery/assessment';
import { nextChange } from '../recovery/look-ahead';
import { RareMonitors } from '../recovery/rare-monitors';
import type { Wait } from '../recovery/waits';
import { RECOVERY_MS, RecoveryWatch } from '../recovery/watch';
import { type Baseline, forkOf } from './baseline';
import { faultsToKeepDead, nextBoot } from './dead-machines';
import { unfencedMachines } from './fencing';
import type { StressSymptom } from './finding';
import { Observer } from './observer';
import { Story } from './story';

const POLL_MS = 5_000;
/** The client writes more rarely once a failover would be over, since each write makes every monitor run again. */
const WRITES_AT_S = [5, 10, 15, 20, 30, 45, 60, 120, 240];

const RARE_MONITORS: Translated = {
  ko: '간격이나 시작 지연이 긴 모니터를 앞당겨 실행',
  en: 'Monitors with a long interval or start delay are run early',
};

/** Receives the last world of each instant. `isNews`: the judge has had to look at it again. */
export type MomentListener = (world: World, isNews: boolean) => void;

/** The clients begin every scenario of a baseline in the same way, so that is played only once. */
const firstWrites = new WeakMap<Baseline, { world: World; workload: Workload }>();

/** The copy of a cluster in which one scenario runs, with a client that watches and writes. */
export class Fork {
  readonly baseline: Baseline;
  readonly sandbox: Sandbox;
  readonly observer: Observer;
  readonly story: Story;
  /** The services that worked before the fault and are expected to work after it. */
  readonly expected: readonly Service[];
  /** What a scenario of several steps has found on its way. */
  readonly symptoms: StressSymptom[] = [];
  /** The clients, once they have begun. */
  workload?: Workload;
  /** Machines that stay off, even if fencing switches them on. Their return would hide that the others can't take over. */
  readonly dead: string[] = [];
  /** The machines that the test has switched on, as an administrator would have had to. */
  readonly switchedOn: string[] = [];
  /** What the cluster was still waiting for when its time to deal with a fault was over. */
  pending?: Wait;
  readonly #onMoment: MomentListener;
  #nextChangeAt: Millis | null = null;

  constructor(baseline: Baseline, onMoment: MomentListener = () => {}) {
    this.baseline = baseline;
    this.sandbox = forkOf(baseline.world);
    this.observer = new Observer(baseline);
    this.story = new Story(baseline.observation);
    this.expected = baseline.topology.services.filter((service) => this.observer.isWell(service));
    this.#onMoment = onMoment;
    this.sandbox.runtime.pause = baseline.pause;
    this.sandbox.runtime.onLeave = () => this.look();
  }

  get world(): World {
    return this.sandbox.world;
  }

  /** The present state as the start of further trials, in which clients expect what they do here. */
  asBaseline(): Baseline {
    return { ...this.baseline, world: this.world, observation: this.observer.latest };
  }

  /** Shows the present world to the judge, or that of a run which it only follows. */
  look(world = this.world): void {
    const { observer, story } = this;
    const known = observer.entries.length;
    const { services } = observer.latest;
    observer.see(world);
    for (const entry of observer.entries.slice(known)) {
      const text = newsOf(entry);
      if (text) story.tell('cluster', entry.time, text);
    }
    this.workload?.watch();
    story.see(observer.latest);
    this.#onMoment(world, services !== observer.latest.services);
  }

  tell(text: Translated): void {
    this.story.tell('test', this.world.now, text);
  }

  /** False if one of them isn't possible. */
  inject(...faults: Fault[]): boolean {
    return this.sandbox.runtime.transact((world) => faults.every((each) => injectFault(world, each) === null));
  }

  /** Has the clients write, and read back. */
  write(): Workload {
    if (this.workload) this.workload.use(this.observer.latest);
    else this.workload = this.#startClients();
    this.look();
    return this.workload;
  }

  #startClients(): Workload {
    const { baseline, observer, expected } = this;
    const { runtime } = this.sandbox;
    const isUntouched = runtime.steps + runtime.transactions === 0 && observer.latest === baseline.observation;
    const known = isUntouched && firstWrites.get(baseline);
    if (known) {
      runtime.kernel.restore(known.world);
      return known.workload.fork(runtime, observer.latest);
    }

    const workload = new Workload(runtime, observer.latest, expected, { disksOnly: baseline.disksOnly });
    workload.use(observer.latest);
    if (isUntouched)
      firstWrites.set(baseline, { world: this.world, workload: workload.fork(runtime, observer.latest) });
    return workload;
  }

  /** Runs until `isReached` holds after some event. False if it doesn't within the time. */
  async until(isReached: (world: World) => boolean, within: Millis = RECOVERY_MS): Promise<boolean> {
    const end = await this.sandbox.runtime.run(this.world.now + within, () => isReached(this.world));
    this.look();
    return end === 'stopped';
  }

  /** Runs until a time, and keeps the dead machines from booting. A step must be no longer than their firmware takes. */
  async advanceTo(time: Millis): Promise<void> {
    const { runtime } = this.sandbox;
    const boot = nextBoot(this.world, this.dead);
    if (boot <= time) {
      await runtime.run(boot - 1);
      this.#keepDead(time);
    }

    await runtime.run(time);
    this.#keepDead(time);
    this.look();
  }

  /** Lets a few seconds pass. */
  async advance(): Promise<World> {
    await this.advanceTo(this.world.now + POLL_MS);
    return this.world;
  }

  #keepDead(until: Millis): void {
    for (const fault of faultsToKeepDead(this.world, this.dead, until)) this.inject(fault);
  }

  /** Runs until the cluster has dealt with the latest fault, or has had its time. */
  async settle(isOver: () => boolean = () => this.isWell()): Promise<void> {
    const monitors = this.rareMonitors();
    let end = await this.#watch(isOver);
    while (end.verdict === 'at-rest' && isOver() && monitors.run()) {
      this.tell(RARE_MONITORS);
      end = await this.#watch(isOver);
    }

    this.pending ??= end.pending ?? monitors.pending;
    this.write();
  }

  /** By default, it is about every service that worked at first, and knows of no wait. */
  assess(trial: Partial<TrialRecord> = {}): Assessment {
    const { expected, observer, world } = this;
    const { watch = RecoveryWatch.from(world) } = trial;

    return assessTrial({ expected, stateOf: (service) => observer.stateOf(service), ...trial, watch });
  }

  async #watch(isOver: () => boolean) {
    const since = this.world.now;
    const end = await RecoveryWatch.from(this.world).follow(() => this.advance(), {
      assess: (watch) => {
        if (WRITES_AT_S.includes((this.world.now - since) / 1000)) this.write();
        const changedAt = Math.max(since, this.observer.entries.at(-1)?.time ?? 0);
        return watch.isCalm(changedAt) && (watch.isLate || isOver()) ? 'ready' : 'busy';
      },
      staysQuietUntil: (time) => this.staysQuietUntil(time),
    });

    const { down, overdue, pending } = this.assess({ watch: end.watch });
    for (const outage of overdue)
      if (!down.includes(outage.service)) this.observer.lateRecoveries.set(outage.service.id, outage);

    return { verdict: end.verdict, pending };
  }

  rareMonitors(): RareMonitors {
    return new RareMonitors(this.sandbox.runtime, this.observer.entries);
  }

  /**
   * Whether nothing more will happen before a time. A long token or a delayed start makes a cluster look at rest while
   * the fault's worst effect is still to come.
   */
  async staysQuietUntil(time: Millis): Promise<boolean> {
    const { world } = this;
    if (world.now >= time || this.baseline.skipsLookAhead) return true;
    if (this.#nextChangeAt === null || this.#nextChangeAt <= world.now)
      this.#nextChangeAt = await nextChange(this.observer.latest, time, this.workload);
    return this.#nextChangeAt === null;
  }

  isWell(): boolean {
    return this.assess().down.length === 0 && unfencedMachines(this.world, this.observer).length === 0;
  }
}

function newsOf({ kind, machine, facts }: HistoryEntry): Translated | undefined {
  const { node, resource, operation } = facts;
  if (kind === 'resource.failed')
    return {
      ko: `${machine}에서 ${resource} 리소스의 ${operation} 작업이 실패합니다.`,
      en: `The ${operation} of ${resource} fails on ${machine}.`,
    };
  if (kind !== 'pacemaker.fenced' || facts.action === 'on') return undefined;
  return facts.ok
    ? { ko: `${node} 노드가 펜싱됩니다.`, en: `${node} is fenced.` }
    : { ko: `${node} 노드의 펜싱이 실패합니다.`, en: `Fencing ${node} fails.` };
}
