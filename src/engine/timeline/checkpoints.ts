import type { World } from '../../world/world';
import { bulkBeside, PAST_CHARACTERS_MAX } from '../persistence/world-size';
import type { Moment } from '../replay/input-log';

/** Worlds are values, so a checkpoint costs a reference and what has changed since. */
const CHECKPOINTS_MAX = 200;

export interface Checkpoint {
  readonly label: string;
  readonly world: World;
  /** Its place in the log; absent where none was kept. */
  readonly moment?: Moment;
}

/** The worlds before each command and each fault, newest last. */
export class Checkpoints {
  #kept: Checkpoint[] = [];
  /** What each holds beside the next one. */
  readonly #bulk = new WeakMap<Checkpoint, number>();

  get newest(): Checkpoint | null {
    return this.#kept.at(-1) ?? null;
  }

  get count(): number {
    return this.#kept.length;
  }

  push(label: string, world: World, moment?: Moment): void {
    if (this.newest?.world === world) return;
    this.#kept.push({ label, world, ...(moment && { moment }) });
    if (this.#kept.length > CHECKPOINTS_MAX) this.#kept.shift();
  }

  /** Lets the oldest steps go while they hold too much of files that have changed since. */
  lighten(): void {
    let sum = 0;
    const lastTooMany = this.#kept.findLastIndex((checkpoint, at) => {
      const next = this.#kept[at + 1];
      if (!next) return false;
      const bulk = this.#bulk.get(checkpoint) ?? bulkBeside(checkpoint.world, next.world, false);
      this.#bulk.set(checkpoint, bulk);
      sum += bulk;
      return sum > PAST_CHARACTERS_MAX;
    });
    this.#kept.splice(0, lastTooMany + 1);
  }

  /**
   * Takes the newest checkpoint from which something really differs now. Those since which only time and terminals
   * moved are dropped on the way: undoing `ls` would show nothing.
   */
  undo(present: World): Checkpoint | null {
    for (;;) {
      const checkpoint = this.#kept.pop();
      if (!checkpoint) return null;
      if (!sameExceptTime(checkpoint.world, present)) return checkpoint;
    }
  }

  get all(): readonly Checkpoint[] {
    return [...this.#kept];
  }

  putBefore(older: readonly Checkpoint[]): void {
    this.#kept = [...older, ...this.#kept].slice(-CHECKPOINTS_MAX);
  }

  replace(kept: readonly Checkpoint[]): void {
    this.#kept = [...kept];
  }
}

/** Whether two worlds differ in nothing that a user did: machines apart from their sessions' processes, networks, faults. */
export function sameExceptTime(a: World, b: World): boolean {
  if (a.networks !== b.networks || a.faults !== b.faults) return false;
  if (a.lab?.answers !== b.lab?.answers || a.lab?.handedIn !== b.lab?.handedIn) return false;
  const names = Object.keys(a.machines);
  if (names.length !== Object.keys(b.machines).length) return false;
  return names.every((name) => {
    const before = a.machines[name];
    const after = b.machines[name];
    if (before === after) return true;
    if (!before || !after) return false;
    return (Object.keys(before) as (keyof typeof before)[]).every(
      (key) => key === 'processes' || key === 'nextPid' || key === 'log' || before[key] === after[key],
    );
  });
}
