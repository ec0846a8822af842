/** Decides when a cluster has finished reacting to a fault, for a lab's trials, the stress test and the search. */
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { isWorking, LONG_MS, type Wait, waitsIn } from './waits';

/** A cluster looks at rest once nothing has happened for this long. */
export const QUIET_MS = 30_000;
/** The time allowed for recovery. It outlasts iSCSI's replacement timeout and a monitor after it. */
export const RECOVERY_MS = 300_000;
/** A cluster that is still at work or waiting then gets this much more. */
const OVERTIME_MS = 600_000;
/** The effects of a wait that has run out get this long to show. */
const EFFECT_MS = 60_000;
/** A lasting fault makes some waits repeat for ever. After this many rounds, their outcome has been seen. */
const RETRY_ROUNDS = 3;

interface SeenWait extends Wait {
  readonly since: Millis;
  /** A timer's whole length, or else the time that has passed so far. */
  readonly lengthMs: Millis;
}

/** `expiredAt` is null if a timer was cancelled. */
type EndedWait = SeenWait & { readonly expiredAt: Millis | null };

/** `not-judged`: the time was up first. `failed`: the trial has seen enough. */
type Verdict = 'go-on' | 'at-rest' | 'failed' | 'not-judged';

export type Readiness = 'busy' | 'ready' | 'failed';

/** What a trial tells the watch, which decides when it is over. */
export interface WatchedTrial {
  /** `ready`: as far as the trial can see, the cluster has dealt with the fault. */
  assess(watch: RecoveryWatch): Readiness | Promise<Readiness>;
  /** Whether nothing more will happen before a time. A step between two faults has none, since the watch goes on afterwards. */
  staysQuietUntil?(time: Millis): boolean | Promise<boolean>;
  /** Default: when the overtime is over. */
  isTimeUp?(watch: RecoveryWatch): boolean;
}

interface WatchOptions {
  /** The time for recovery. The cluster gets at least the usual one. */
  readonly allowedMs?: Millis;
  /** Only the timers that hold up the cluster's own reaction are followed. */
  readonly ignoresExtraTimers?: boolean;
}

const hasExpired = ({ due }: Wait, now: Millis) => due !== null && due <= now;

/** The waits since one fault. It is never changed, so the search can keep it in a checkpoint. */
export class RecoveryWatch {
  private constructor(
    private readonly ignoresExtraTimers: boolean,
    /** The time of the fault. */
    readonly since: Millis,
    /** The end of the time for recovery. */
    readonly horizon: Millis,
    readonly world: World,
    private readonly open: readonly SeenWait[],
    /** The long waits that are over, except for retries. */
    private readonly ended: readonly EndedWait[],
  ) {}

  /** Begins at a fault. */
  static from(world: World, { allowedMs = 0, ignoresExtraTimers = false }: WatchOptions = {}): RecoveryWatch {
    const horizon = world.now + Math.max(allowedMs, RECOVERY_MS);
    return new RecoveryWatch(ignoresExtraTimers, world.now, horizon, world, [], []);
  }

  /** To be called every few seconds. */
  at(world: World): RecoveryWatch {
    const { ignoresExtraTimers, horizon } = this;
    const { now } = world;
    const waits = waitsIn(world).filter(({ isExtra }) => !(isExtra && ignoresExtraTimers));
    const open = waits.map((wait) => {
      const known = this.open.find((each) => each.id === wait.id && !hasExpired(each, now));
      const { since = now, lengthMs = 0, setting = wait.setting } = known ?? {};
      return {
        ...wait,
        setting,
        since,
        lengthMs: wait.due === null ? now - since : Math.max(lengthMs, wait.due - now),
      };
    });
    const ended = this.open
      .filter((wait) => this.#isDelay(wait) && (hasExpired(wait, now) || !open.some(({ id }) => id === wait.id)))
      .map((wait) => ({ ...wait, expiredAt: wait.due === null || hasExpired(wait, now) ? now : null }));
    return new RecoveryWatch(ignoresExtraTimers, this.since, horizon, world, open, [...this.ended, ...ended]);
  }

  async verdictOn(trial: WatchedTrial): Promise<Verdict> {
    const assessment = await trial.assess(this);
    if (assessment === 'failed') return 'failed';

    if (assessment === 'ready') {
      if (await this.#isFinal(trial)) return 'at-rest';
      if (this.delay && this.isOutOfTime) return 'not-judged';
    }
    return (trial.isTimeUp?.(this) ?? this.isOutOfTime) ? 'not-judged' : 'go-on';
  }

  /** Lets time pass with `advance` until the trial is over. Returns the watch of that moment too. */
  async follow(
    advance: () => Promise<World>,
    trial: WatchedTrial,
  ): Promise<{ verdict: Verdict; watch: RecoveryWatch }> {
    let watch: RecoveryWatch = this;
    for (;;) {
      watch = watch.at(await advance());
      const verdict = await watch.verdictOn(trial);
      if (verdict !== 'go-on') return { verdict, watch };
    }
  }

  async #isFinal({ staysQuietUntil }: WatchedTrial): Promise<boolean> {
    if (!staysQuietUntil) return !this.delay;
    return !this.pending && (this.isLate || staysQuietUntil(this.horizon));
  }

  /** Whether the time for recovery is over. */
  get isLate(): boolean {
    return this.world.now >= this.horizon;
  }

  /** Whether the overtime is over too, so that the trial has to end. */
  get isOutOfTime(): boolean {
    return this.world.now >= this.horizon + OVERTIME_MS;
  }

  /** The long wait that holds the cluster up, if any. */
  get delay(): Wait | undefined {
    return this.open.find((wait) => this.#isDelay(wait));
  }

  /** The longest of the delays that have run out, among those that a setting explains. */
  get longestDelay(): Wait | undefined {
    const named = this.ended.filter(({ setting, expiredAt }) => setting !== undefined && expiredAt !== null);
    return named.sort((one, other) => other.lengthMs - one.lengthMs)[0];
  }

  /** What keeps a verdict from being final: a delay, or one that ran out too late for its effects to show. */
  get pending(): Wait | undefined {
    const end = Math.max(this.world.now, this.horizon);
    return this.delay ?? this.ended.find(({ expiredAt }) => expiredAt !== null && end < expiredAt + EFFECT_MS);
  }

  /** Whether nothing is under way, and nothing has happened for a while. A cluster that is late need not be quiet. */
  isCalm(changedAt: Millis): boolean {
    return (this.isLate || this.world.now - changedAt >= QUIET_MS) && !isWorking(this.world);
  }

  #isDelay({ subject, lengthMs, due, isExtra }: SeenWait): boolean {
    if (lengthMs <= LONG_MS) return false;
    if (isExtra && (lengthMs <= EFFECT_MS || (due ?? 0) + EFFECT_MS <= this.horizon)) return false;
    // A wait longer than a recovery can't be a repetition of rounds that were watched.
    return lengthMs > RECOVERY_MS || this.ended.filter((each) => each.subject === subject).length < RETRY_ROUNDS;
  }
}
