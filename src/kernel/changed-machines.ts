import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { entryOf } from './records';

interface Change {
  readonly old: Machine | undefined;
  readonly now: Machine;
}

const NONE: readonly Change[] = [];

/** Every reaction asks about the same two worlds in turn. */
let latest: { before: World['machines']; after: World['machines']; changes: readonly Change[] } | undefined;

/** The machines of a world that differ from those of an earlier one. Neither may be in a transaction. */
export function changedMachines({ machines: before }: World, { machines: after }: World): readonly Change[] {
  if (before === after) return NONE;
  if (latest?.before !== before || latest.after !== after) {
    const changes: Change[] = [];
    for (const name in after) {
      const old = entryOf(before, name);
      const now = entryOf(after, name) as Machine;
      if (old !== now) changes.push({ old, now });
    }
    latest = { before, after, changes };
  }
  return latest.changes;
}
