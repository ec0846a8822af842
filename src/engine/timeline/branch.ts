import type { Runtime } from '../../kernel/runtime';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { bulkBeside, PAST_CHARACTERS_MAX } from '../persistence/world-size';

/** Worlds kept of one future; beyond it, moments close to others are let go. */
const FRAMES_MAX = 2_400;
/** Events that may lie between two kept worlds: so many are soon replayed. */
const EVENTS_MAX = 10;

/** The last world of an instant. What follows it can be replayed from it, up to the moment `until`. */
interface Frame {
  readonly world: World;
  readonly until: Millis;
  /** Characters of files that were overwritten or removed on the way here. */
  readonly shed?: number;
}

/**
 * One course of events: worlds on the way, kept as references, so that any moment can be looked at again. Events of the
 * world itself follow from the world before them; what was typed, and what processes did, doesn't: there a world is kept.
 */
export class TimelineBranch {
  /** By time. */
  #frames: Frame[];
  /** All that has happened; the world itself forgets. */
  readonly history: HistoryEntry[];
  /** Of the runtime, when a world was kept last. */
  #steps = 0;
  #transactions = 0;

  constructor(frames: readonly Frame[] = [], history: readonly HistoryEntry[] = []) {
    this.#frames = [...frames];
    this.history = [...history];
  }

  get worlds(): readonly World[] {
    return this.#frames.map(({ world }) => world);
  }

  get start(): Millis {
    return this.#frames[0]?.world.now ?? Number.POSITIVE_INFINITY;
  }

  /** Sees what happens in a simulation from now on. */
  follow(runtime: Runtime): void {
    this.#steps = runtime.steps;
    // Whatever comes first, follows from no world that is kept.
    this.#transactions = -1;
    runtime.onLeave = (world) => this.#see(world, runtime);
  }

  /** Sees another simulation, which begins at a moment of this course or behind it. */
  goOn(runtime: Runtime): void {
    this.#forget(runtime.world);
    this.follow(runtime);
  }

  /** Told of the last world of each instant. */
  #see(world: World, { steps, transactions }: Runtime): void {
    const touched = transactions !== this.#transactions;
    const noted = this.#note(world);
    if (!touched && !noted && steps - this.#steps < EVENTS_MAX) return;
    if (touched) this.#cutShort(world.now);
    this.#transactions = transactions;
    this.#steps = steps;
    this.#keep(world);
  }

  /** What is known of the time before: single moments. */
  putBefore(worlds: readonly World[]): void {
    const before = worlds.filter(({ now }) => now < this.start).sort((a, b) => a.now - b.now);
    this.#frames = [...before.map((world) => ({ world, until: world.now + 1 })), ...this.#frames];
  }

  #keep(world: World): void {
    if (this.#frames.at(-1)?.world.now === world.now) this.#frames.pop();
    const last = this.#frames.at(-1);
    const shed = last ? (last.shed ?? 0) + bulkBeside(last.world, world, true) : 0;
    this.#frames.push({ world, until: Number.POSITIVE_INFINITY, shed });
    while (shed - (this.#frames[0]?.shed ?? 0) > PAST_CHARACTERS_MAX) this.#frames.shift();
    if (this.#frames.length > FRAMES_MAX) this.#thin();
  }

  /** From `time` on the last kept world doesn't tell what follows. */
  #cutShort(time: Millis): void {
    const last = this.#frames.at(-1);
    if (last && last.until > time) this.#frames[this.#frames.length - 1] = { ...last, until: time };
  }

  /** Gives whether something has happened that is worth telling. */
  #note({ history }: World): boolean {
    const known = this.history.at(-1)?.id ?? -1;
    let from = history.length;
    while (from > 0 && (history[from - 1]?.id ?? -1) > known) from--;
    for (let at = from; at < history.length; at++) this.history.push(history[at] as HistoryEntry);
    return from < history.length;
  }

  /** Lets go a quarter of the worlds: those that lie closest to the one before them. */
  #thin(): void {
    const gaps = this.#frames.map(({ world }, at) => world.now - (this.#frames[at - 1]?.world.now ?? -Infinity));
    const least = [...gaps].sort((a, b) => a - b)[FRAMES_MAX >> 2] ?? 0;
    const kept: Frame[] = [];
    let spared = true;
    for (const [at, frame] of this.#frames.entries()) {
      const last = kept.at(-1);
      // Never two in a row, so that a busy minute keeps some of its moments.
      spared = !spared || last === undefined || (gaps[at] as number) > least || at === this.#frames.length - 1;
      if (spared || !last) kept.push(frame);
      else kept[kept.length - 1] = { ...last, until: Math.min(last.until, frame.world.now) };
    }
    this.#frames = kept;
  }

  /** With what has happened in the last instant, which wasn't left yet. */
  historyUntil(world: World): readonly HistoryEntry[] {
    this.#note(world);
    return this.history;
  }

  /** The latest moment up to `time` that can be shown exactly. */
  async at(time: Millis, runtime: Runtime): Promise<World> {
    const frame = this.#frames[this.#find(time)];
    if (!frame) throw new RangeError('nothing is kept of this time');
    const { world, until } = frame;
    const reachable = Math.max(world.now, Math.min(time, until - 1));
    if (reachable === world.now) return world;
    const copy = runtime.fork(world);
    await copy.run(reachable);
    return copy.world;
  }

  /** The newest kept world that isn't later, else the first. */
  #find(time: Millis): number {
    let low = 0;
    let high = this.#frames.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#frames[middle] as Frame).world.now <= time) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }

  /** What lies before a moment of this branch: where another future begins. */
  until(world: World): TimelineBranch {
    const branch = new TimelineBranch(this.#frames, this.history);
    branch.#forget(world);
    return branch;
  }

  /** Forgets all that isn't before a moment. */
  #forget({ now, sequence }: World): void {
    this.#frames = this.#frames.filter(({ world }) => world.now < now);
    this.#cutShort(now);
    const from = this.history.findIndex(({ id }) => id >= sequence);
    if (from >= 0) this.history.length = from;
  }
}
