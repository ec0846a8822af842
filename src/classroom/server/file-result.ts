import * as z from 'zod/mini';
import { isBefore } from '../../kernel/release';
import { ClassError, type Member, text as shortText } from '../live/protocol';
import type { Exams } from './exams/exams';
import { parse } from './requests';
import type { ClassStore } from './store';

/** As much as filing needs. */
const resultHeader = z.object({
  quorate: z.literal('result'),
  name: z.string(),
  sender: z.string(),
  lab: shortText,
  attempt: z.optional(shortText),
  revision: z.optional(shortText),
});

const runHeader = z.object({
  run: z.object({
    start: z.object({ seed: z.number() }),
    legs: z.array(z.object({ release: z.optional(z.string()) })),
  }),
});

const FIRST_WITH_SITTINGS = '1.2.0';

/** Stores a result that a student's page has sent. One for an exam is no substitute for a sitting. Rejects with ClassError. */
export async function fileResult(store: ClassStore, exams: Exams, member: Member, text: string, rank: number | null) {
  const { name, sender: student, lab, revision, attempt } = parse(resultHeader, text);
  if (name !== member.name || student !== member.id) throw new ClassError('other-student');

  if (await exams.isExam(lab)) {
    const run = z.safeParse(runHeader, JSON.parse(text)).data?.run;
    const isOfSitting = store.sittings.all().some((each) => each.student === student && each.seed === run?.start.seed);
    if (isOfSitting) return;

    const isBegunEarlier =
      isBefore(run?.legs[0]?.release ?? FIRST_WITH_SITTINGS, FIRST_WITH_SITTINGS) &&
      store.examLog.begunEarlier(lab).includes(student);
    if (!isBegunEarlier) return store.heldResults.hold({ student, lab, text, at: store.sittings.now() });
  }

  // A result for a corrected lab counts even if the student got further in the earlier one.
  store.addResult(student, [lab, revision, attempt].filter(Boolean).join(' '), text, rank);
}
