import { entryOf } from '../../kernel/records';
import type { Runtime } from '../../kernel/runtime';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { PAST_CHARACTERS_MAX, unsharedSize } from '../persistence/world-size';

/** The most snapshots kept per branch. Beyond this, closely spaced ones are dropped. */
const FRAMES_MAX = 2_400;
/** The most events between two snapshots, which bounds the time needed to rebuild a moment. */
const EVENTS_MAX = 10;

/** A snapshot: the last world of a simulated instant. Later moments before `until` can be rebuilt by running it. */
interface Frame {
  readonly world: World;
  readonly until: Millis;
  /** Running total of file characters overwritten or removed up to this frame. */
  readonly discarded?: number;
  /** Nothing is known of the time between this frame and the next. */
  readonly isIsolated?: true;
}

/**
 * One branch of the timeline: snapshots from which any past moment can be displayed. Kernel events are deterministic,
 * so they are replayed from the previous snapshot. Changes made by input or by processes can't be replayed that way, so
 * each of them gets a snapshot.
 */
export class TimelineBranch {
  /** Sorted by time. */
  #frames: Frame[];
  /** The complete history. The world itself keeps only recent entries. */
  readonly history: HistoryEntry[];
  /** The runtime's counters at the latest snapshot. */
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

  /** The start of the snapshots that have no gaps. */
  get unbrokenSince(): Millis {
    const first = this.#frames.findLastIndex(({ isIsolated }) => isIsolated) + 1;
    return this.#frames[first]?.world.now ?? Number.POSITIVE_INFINITY;
  }

  /** Records a simulation from now on. */
  follow(runtime: Runtime): void {
    this.#steps = runtime.steps;
    // Forces a snapshot of the first instant, which can't be rebuilt from an earlier one.
    this.#transactions = -1;
    runtime.onLeave = (world) => this.#record(world, runtime);
  }

  /** Continues with another simulation, discarding anything recorded from its start onwards. */
  continueWith(runtime: Runtime): void {
    this.#truncate(runtime.world);
    this.follow(runtime);
  }

  /** Called with the last world of each instant. */
  #record(world: World, { steps, transactions }: Runtime): void {
    const wasModified = transactions !== this.#transactions;
    const hasNewHistory = this.#appendHistory(world);
    const isDue = wasModified || hasNewHistory || steps - this.#steps >= EVENTS_MAX;
    if (!isDue && !this.#socketsDiffer(world)) return;
    if (wasModified) this.#limitLastFrame(world.now);
    this.#transactions = transactions;
    this.#steps = steps;
    this.#snapshot(world);
  }

  /** A server that opens or closes its port leaves no history, but begins or ends an outage for its clients. */
  #socketsDiffer({ machines }: World): boolean {
    const before = this.#frames.at(-1)?.world.machines;
    if (before === machines) return false;
    for (const name in machines)
      if (entryOf(machines, name)?.network.sockets !== entryOf(before, name)?.network.sockets) return true;
    return false;
  }

  /** The snapshots of the instants before `world`, newest first, as far back as they have no gaps. */
  *leadingTo({ now }: World): Generator<World> {
    for (let at = this.#find(now); at >= 0; at--) {
      const frame = this.#frames[at];
      if (!frame || frame.isIsolated) return;
      if (frame.world.now < now) yield frame.world;
    }
  }

  /** Adds isolated snapshots from before the start of the branch, such as restored undo steps. */
  prepend(worlds: readonly World[]): void {
    const before = worlds.filter(({ now }) => now < this.start).sort((a, b) => a.now - b.now);
    this.#frames = [
      ...before.map((world) => ({ world, until: world.now + 1, isIsolated: true as const })),
      ...this.#frames,
    ];
  }

  #snapshot(world: World): void {
    if (this.#frames.at(-1)?.world.now === world.now) this.#frames.pop();
    const last = this.#frames.at(-1);
    const discarded = last ? (last.discarded ?? 0) + unsharedSize(last.world, world, true) : 0;
    this.#frames.push({ world, until: Number.POSITIVE_INFINITY, discarded });
    while (discarded - (this.#frames[0]?.discarded ?? 0) > PAST_CHARACTERS_MAX) this.#frames.shift();
    if (this.#frames.length > FRAMES_MAX) this.#thin();
  }

  /** Marks the latest snapshot as unusable for moments from `time` on. */
  #limitLastFrame(time: Millis): void {
    const last = this.#frames.at(-1);
    if (last && last.until > time) this.#frames[this.#frames.length - 1] = { ...last, until: time };
  }

  /** Appends the world's new history entries, and returns whether there were any. */
  #appendHistory({ history }: World): boolean {
    const known = this.history.at(-1)?.id ?? -1;
    let from = history.length;
    while (from > 0 && (history[from - 1]?.id ?? -1) > known) from--;
    for (let at = from; at < history.length; at++) this.history.push(history[at] as HistoryEntry);
    return from < history.length;
  }

  /** Drops about a quarter of the snapshots: those closest to their predecessor. */
  #thin(): void {
    const gaps = this.#frames.map(({ world }, at) => world.now - (this.#frames[at - 1]?.world.now ?? -Infinity));
    const threshold = [...gaps].sort((a, b) => a - b)[FRAMES_MAX >> 2] ?? 0;
    const kept: Frame[] = [];
    let keep = true;
    for (const [at, frame] of this.#frames.entries()) {
      const last = kept.at(-1);
      // Never drop two in a row, so that a busy minute keeps some of its snapshots.
      keep = !keep || last === undefined || (gaps[at] as number) > threshold || at === this.#frames.length - 1;
      if (keep || !last) kept.push(frame);
      else kept[kept.length - 1] = { ...last, until: Math.min(last.until, frame.world.now) };
    }
    this.#frames = kept;
  }

  /** The history including `world`, whose instant hasn't ended and so hasn't been recorded yet. */
  historyUntil(world: World): readonly HistoryEntry[] {
    this.#appendHistory(world);
    return this.history;
  }

  /** The latest world at or before `time` that can be rebuilt exactly. */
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

  /** Index of the latest frame at or before `time`, or 0 if there is none. */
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

  /** A copy of this branch up to `world`, from which a new future can start. */
  until(world: World): TimelineBranch {
    const branch = new TimelineBranch(this.#frames, this.history);
    branch.#truncate(world);
    return branch;
  }

  /** Discards everything from the given world onwards. */
  #truncate({ now, sequence }: World): void {
    this.#frames = this.#frames.filter(({ world }) => world.now < now);
    this.#limitLastFrame(now);
    const from = this.history.findIndex(({ id }) => id >= sequence);
    if (from >= 0) this.history.length = from;
  }
}
