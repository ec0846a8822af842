/** Where a student is in a lab with steps, as its parts' marks tell. The page uses this too. */
import { entryOf } from '../../kernel/records';
import type { Part } from '../../lab/steps/outline';
import type { Marks } from '../persistence/marks';
import type { LabSummary } from '../ports';

export type Stamp = 'begunAt' | 'usedAt';

export const partNamed = (labs: readonly LabSummary[], id: string | null): Part | undefined =>
  labs.find((lab) => lab.id === id)?.part;

/** Slides earn nothing, so they have no result. */
export const isSlides = (labs: readonly LabSummary[], id: string | null): boolean =>
  partNamed(labs, id)?.kind === 'slides';

export const partsIn = (labs: readonly LabSummary[], of: string): Part[] =>
  labs.flatMap(({ part }) => (part?.of === of ? part : []));

/** Whether the student has machines in a part. Opening any other would put them on its checkpoint. */
export function isBegun({ id, position }: Part, marks: Marks): boolean {
  const mark = entryOf(marks, id);
  return position === 0 || mark?.begunAt !== undefined || mark?.best !== undefined;
}

/** Of the parts that are begun, the one that was begun or used last. */
export function latestPart(parts: readonly Part[], marks: Marks, stamp: Stamp): Part | undefined {
  const timeOf = ({ id }: Part) => entryOf(marks, id)?.[stamp] ?? 0;

  return parts
    .filter((part) => isBegun(part, marks))
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .at(-1);
}

/** What a link to `id` opens. A lab with steps, and a part that isn't begun, stand for the part that was used last. */
export function linkedLab(labs: readonly LabSummary[], marks: Marks, id: string): string {
  const part = partNamed(labs, id);
  if (part && isBegun(part, marks)) return id;

  return latestPart(partsIn(labs, part?.of ?? id), marks, 'usedAt')?.id ?? id;
}
