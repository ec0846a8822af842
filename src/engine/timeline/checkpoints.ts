import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { PAST_CHARACTERS_MAX, unsharedSize } from '../persistence/world-size';
import type { Moment } from '../replay/input-log';

/** Worlds are immutable and share structure, so a checkpoint costs only what has changed since. */
export const CHECKPOINTS_MAX = 200;

export interface Checkpoint {
  readonly label: string;
  readonly world: World;
  /** The position in the input log; absent if no log was kept. */
  readonly moment?: Moment;
}

/** An undone step that is done again, and the world that it led to. */
export interface Redone {
  readonly step: Checkpoint;
  readonly to: Checkpoint;
}

/** The undo stack: the world before each fault and each command that changed something, newest last. */
export class Checkpoints {
  #stack: Checkpoint[] = [];
  #undone: Checkpoint[] = [];
  /** Cache of each checkpoint's file content that the next one doesn't share. */
  readonly #sizes = new WeakMap<Checkpoint, number>();
  /** Those that are undone together with the one before them. This is not stored. */
  readonly #joined = new WeakSet<Checkpoint>();

  get newest(): Checkpoint | null {
    return this.#stack.at(-1) ?? null;
  }

  get count(): number {
    return this.#stack.length;
  }

  /** The step that redo would do again. */
  get next(): Checkpoint | null {
    return this.#undone.length > 1 ? (this.#undone.at(-1) ?? null) : null;
  }

  /**
   * The world that the first undo left, then each step that was undone since. Redo moves the last one back to the undo
   * stack, and goes to the world before it in this list.
   */
  get undone(): readonly Checkpoint[] {
    return [...this.#undone];
  }

  push(label: string, world: World, moment?: Moment, isJoined = false): void {
    this.#undone = [];
    if (this.newest?.world === world) return;

    const checkpoint = { label, world, ...(moment && { moment }) };
    if (isJoined) this.#joined.add(checkpoint);
    this.#stack.push(checkpoint);
    if (this.#stack.length > CHECKPOINTS_MAX) this.#stack.shift();
  }

  /** Drops the oldest checkpoints while the stack holds too much old file content. */
  trim(): void {
    let sum = 0;
    const lastToDrop = this.#stack.findLastIndex((checkpoint, at) => {
      const next = this.#stack[at + 1];
      if (!next) return false;
      const size = this.#sizes.get(checkpoint) ?? unsharedSize(checkpoint.world, next.world, false);
      this.#sizes.set(checkpoint, size);
      sum += size;
      return sum > PAST_CHARACTERS_MAX;
    });
    this.#stack.splice(0, lastToDrop + 1);
  }

  /** Takes back the newest step, and returns it. Redo leads back to `present`. */
  undo(present: Omit<Checkpoint, 'label'>): Checkpoint | undefined {
    const step = this.#stack.pop();
    if (!step) return undefined;

    if (this.#undone.length === 0) this.#undone.push({ label: '', ...present });
    this.#undone.push(step);
    return this.#joined.has(step) ? (this.undo(present) ?? step) : step;
  }

  redo(): Redone | undefined {
    const [to, step] = this.#undone.slice(-2);
    if (!to || !step) return undefined;

    this.#stack.push(step);
    this.#undone.pop();
    if (!this.next) this.#undone = [];
    return { step, to: this.#joined.has(to) ? (this.redo()?.to ?? to) : to };
  }

  /** Drops the steps to which neither undo nor redo may lead. */
  discard(isForbidden: (world: World) => boolean): void {
    this.#stack = this.#stack.filter(({ world }) => !isForbidden(world));
    if (this.#undone.some(({ world }) => isForbidden(world))) this.#undone = [];
  }

  get all(): readonly Checkpoint[] {
    return [...this.#stack];
  }

  /** Adds the steps of an earlier visit. What it had undone can be redone, unless something was done since. */
  prepend(older: readonly Checkpoint[], undone: readonly Checkpoint[] = []): void {
    if (this.#stack.length === 0 && !this.next) this.#undone = [...undone];
    this.#stack = [...older, ...this.#stack].slice(-CHECKPOINTS_MAX);
  }

  replace(checkpoints: readonly Checkpoint[], undone: readonly Checkpoint[] = []): void {
    this.#stack = [...checkpoints];
    this.#undone = [...undone];
  }
}

/** Whether two worlds differ only in time, processes and logs. */
export function sameExceptTime(a: World, b: World): boolean {
  if (a.networks !== b.networks || a.faults !== b.faults || a.rack !== b.rack) return false;
  if (a.lab?.answers !== b.lab?.answers || a.lab?.handedIn !== b.lab?.handedIn) return false;
  const names = Object.keys(a.machines);
  if (names.length !== Object.keys(b.machines).length) return false;
  return names.every((name) => {
    const before = entryOf(a.machines, name);
    const after = entryOf(b.machines, name);
    if (before === after) return true;
    if (!before || !after) return false;
    return (Object.keys({ ...before, ...after }) as (keyof typeof before)[]).every(
      (key) => key === 'processes' || key === 'nextPid' || key === 'log' || before[key] === after[key],
    );
  });
}
