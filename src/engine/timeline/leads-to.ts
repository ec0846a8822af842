import type { World } from '../../world/world';

/** Whether a run passed through `earlier`. After undo or a fork, it did not. */
export function leadsTo(earlier: World, later: World): boolean {
  const last = earlier.history.at(-1);
  if (earlier.now > later.now || earlier.sequence > later.sequence) return false;
  if (!last || last.id < (later.history[0]?.id ?? 0)) return true;
  const same = later.history.findLast(({ id }) => id === last.id);
  return same?.time === last.time && same.kind === last.kind;
}
