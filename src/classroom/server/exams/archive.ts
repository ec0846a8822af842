import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import * as z from 'zod/mini';
import { ClassError } from '../../live/protocol';
import { archiveKey } from '../../sittings/archive-keys';
import { loggedChangeSchema } from '../../sittings/changes';
import { EXAM_LIMITS, requestId, whole } from '../../sittings/protocol';
import { type Sitting, sittingSchema } from '../../sittings/sitting';
import type { Statement } from '../class-file';
import { digestOf } from '../codes';
import { parse } from '../requests';
import type { ClassStore } from '../store';
import { ADD_INPUT, ADD_PAPER } from './sitting-store';

const UNPACKED_BYTES_MAX = 4 * EXAM_LIMITS.inputBytes;

const itemSchema = z.union([
  z.object({ changes: z.array(loggedChangeSchema) }),
  z.object({ earlierWork: z.array(z.object({ lab: z.string(), student: z.string() })) }),
  z.object({ held: z.object({ student: z.string(), lab: z.string(), text: z.string(), at: whole }) }),
  z.object({
    sitting: sittingSchema,
    paper: z.string(),
    input: z.array(z.object({ branch: requestId, first: whole, at: whole, entries: z.string() })),
  }),
]);
type Item = z.infer<typeof itemSchema>;

/** The exams of a class as entries for a backup. A key names its content, so a later backup adds to an earlier one. */
export async function archiveOf(store: ClassStore, examIds: readonly string[]): Promise<[string, string][]> {
  const { sittings, examLog, heldResults } = store;
  const entries: [string, string][] = [];
  const add = async (item: Item) => {
    const text = JSON.stringify(item);
    entries.push([archiveKey(digestOf(text).toString('hex')), (await promisify(gzip)(text)).toString('base64')]);
  };

  for (const { id } of sittings.all()) {
    // Input may have arrived while the previous one was packed.
    const sitting = sittings.get(id);
    await add({ sitting, paper: JSON.stringify(sittings.paperOf(sitting)), input: sittings.inputRows(id) });
  }
  for (const held of heldResults.all()) await add({ held });
  if (examLog.all().length > 0) await add({ changes: [...examLog.all()] });

  // Other labs are left out, so that 1.2.0 can still read the backup of a class without exams.
  const earlierWork = examLog.earlierWork().filter(({ lab }) => examIds.includes(lab));
  if (earlierWork.length > 0) await add({ earlierWork });
  return entries;
}

/** Adds what the class file lacks of one such entry. Rejects with ClassError. */
export async function restoreArchived({ sittings, examLog, heldResults }: ClassStore, text: string): Promise<void> {
  const unpacking = promisify(gunzip)(Buffer.from(text, 'base64'), { maxOutputLength: UNPACKED_BYTES_MAX });
  const item = parse(itemSchema, await unpacking.catch(() => Promise.reject(new ClassError('invalid'))));
  sittings.flush();

  if ('changes' in item)
    return sittings.save(
      [],
      item.changes.map((change) => examLog.addition(change)),
    );
  if ('held' in item) return heldResults.hold(item.held);
  if ('earlierWork' in item) return examLog.restoreEarlierWork(item.earlierWork);

  const { sitting, paper, input } = item;
  const own = sittings.all().filter(({ student, lab }) => student === sitting.student && lab === sitting.lab);
  const known = own.find(({ id }) => id === sitting.id);
  if (known && !isAheadOf(sitting, known)) return;

  // The student may have begun again on an older copy of the class file.
  const taken = own.map(({ number }) => number);
  const number = known?.number ?? (taken.includes(sitting.number) ? Math.max(...taken) + 1 : sitting.number);
  sittings.save(
    [{ ...sitting, number }],
    [
      [ADD_PAPER, sitting.paper, paper],
      ['DELETE FROM input WHERE sitting = ?', sitting.id],
      ...input.map(({ branch, first, at, entries }): Statement => [ADD_INPUT, sitting.id, branch, first, at, entries]),
    ],
  );
}

/** Whether `saved` has all the input of `known`, and more or its end. */
function isAheadOf(saved: Sitting, known: Sitting): boolean {
  const hasAll = known.branches.every(({ id, length }) =>
    saved.branches.some((each) => each.id === id && each.length >= length),
  );
  const hasEnd = saved.stopped !== undefined && !known.stopped && !known.isReopened;
  return hasAll && (saved.inputBytes > known.inputBytes || hasEnd);
}
