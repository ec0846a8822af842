import { latestPart, partNamed, partsIn } from '../../../engine/steps/whereabouts';
import { entryOf } from '../../../kernel/records';
import { keyOf, labItem } from '../path/items';
import type { Learner } from './learner';
import type { Situation, Step } from './step';

/** Where the learner was in a lab with steps, if that is their latest work. Its machines may be the running ones or not. */
export function steppedStep({ record, recent, isSkipped }: Learner, { open, labs }: Situation): Step | undefined {
  const openPart = partNamed(labs, open?.id ?? null);
  const of = openPart?.of ?? labs.find(({ part }) => part && keyOf('lab', part.of) === recent.at(-1))?.part?.of;
  if (of === undefined) return undefined;

  const parts = partsIn(labs, of);
  const part = openPart ?? latestPart(parts, record.marks, 'usedAt');
  const lab = labs.find(({ id }) => id === part?.id);
  const key = keyOf('lab', of);
  if (!part || !lab || isSkipped(key)) return undefined;

  const mark = entryOf(record.marks, part.id);
  const isBegun = part.position > 0 || Boolean(mark?.met) || (openPart !== undefined && open?.hasWork);
  const isFinished = part.position === parts.length - 1 && mark?.done;
  if (!isBegun || isFinished) return undefined;

  return { target: { ...labItem(lab, record), key, isStarted: true }, reason: 'ownMachines' };
}
