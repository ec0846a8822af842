import type { Value } from '../../grading/state/entries';
import type { Effect } from '../fact';

/** One difference between two worlds. */
export interface Change extends Effect {
  /** The same in any comparison in which this thing differs. */
  readonly id: string;
  /** `fact` is what the simulator's own readers make of the other parts. `data` is a file outside the system disk. */
  readonly part: 'fact' | 'file' | 'data' | 'disk' | 'cib' | 'field';
  /** The topics of the facts that are read from it. Where those changed with it, they say it better. */
  readonly topics: readonly string[];
  readonly isNewDirectory?: boolean;
}

export type Leaves = ReadonlyMap<string, Value>;

/** The keys whose values differ. What is absent is false. */
export function* changedLeaves(before: Leaves, after: Leaves): Iterable<[key: string, old: Value, present: Value]> {
  for (const key of new Set([...after.keys(), ...before.keys()])) {
    const old = before.get(key) ?? false;
    const present = after.get(key) ?? false;
    if (old !== present) yield [key, old, present];
  }
}

/** The values of something that a reboot leaves as it is. */
export const storedValues = (old: Value, present: Value): Pick<Effect, 'now' | 'boot' | 'was'> => ({
  now: present,
  boot: present,
  was: { now: old, boot: old },
});

export const isStored = ({ boot, was }: Effect): boolean => (boot ?? false) !== (was.boot ?? false);
