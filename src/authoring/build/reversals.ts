/** A cleanup, an alternative or a bad example tends to undo an earlier step, in whatever words the text introduces it. */
import { effectsBetween } from '../../lab/effects/facts';
import type { Value } from '../../lab/grading/state/entries';
import type { World } from '../../world/world';
import type { ExerciseStep } from '../explicit/model';
import { isMentioned } from '../patterns';

interface Change {
  readonly id: string;
  readonly step: ExerciseStep;
  readonly from?: Value;
  readonly to?: Value;
}

function changesBy(step: ExerciseStep, before: World, after: World): Change[] {
  return effectsBetween(before, after)
    .filter(({ isAutomatic, isDetail }) => !isAutomatic && !isDetail)
    .flatMap(({ subject, key, was, now, boot }) => [
      { id: `${subject} ${key}`, step, from: was.now, to: now },
      { id: `${subject} ${key} at boot`, step, from: was.boot, to: boot },
    ])
    .filter(({ from, to }) => from !== to);
}

/** A list that only grows, such as a group's members, keeps what the earlier step gave. */
function keepsAll({ from, to }: Change): boolean {
  const itemsOf = (value?: Value) => String(value).split(/[\s,]+/);
  return itemsOf(from).every((item) => itemsOf(to).includes(item));
}

/** Replacing a value that the earlier step didn't give, such as a package's default, reverses nothing. */
const reverses = (later: Change, { from, to, step }: Change) =>
  later.to === from || (typeof to === 'string' && isMentioned(step.text, to) && !keepsAll(later));

/** From a step's index to that of the earliest step whose change it undoes or replaces. */
export function reversalsIn(
  steps: readonly ExerciseStep[],
  worldBefore: (index: number) => World,
): Map<number, number> {
  const latest = new Map<string, Change>();
  const reversals = new Map<number, number>();

  for (const step of steps)
    for (const change of changesBy(step, worldBefore(step.index), worldBefore(step.index + 1))) {
      const earlier = latest.get(change.id);
      if (earlier && reverses(change, earlier))
        reversals.set(step.index, Math.min(earlier.step.index, reversals.get(step.index) ?? step.index));

      latest.set(change.id, change);
    }
  return reversals;
}
