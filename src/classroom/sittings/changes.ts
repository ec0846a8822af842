import * as z from 'zod/mini';
import { EXAM_LIMITS, requestId, shortText, whole } from './protocol';

/** The instructor's changes to an exam. The server keeps every one, and an exam's rules follow from them. */

const between = (least: number, most: number) => z.int().check(z.minimum(least), z.maximum(most));
const minutes = between(1, EXAM_LIMITS.minutes);
const time = between(0, Date.UTC(10_000));
const kind = z.literal;

const settingsSchema = z
  .object({
    /** Replaces the lab's own time limit, and makes an exam of an activity that is none by itself. */
    minutes: z.optional(minutes),
    opensAt: z.optional(time),
    closesAt: z.optional(time),
    sittings: between(1, EXAM_LIMITS.sittings),
    /** It stays closed until the instructor opens it. */
    isHeld: z.optional(z.boolean()),
    /** A student who has used no personal invitation may begin only with the instructor's approval. */
    needsApproval: z.optional(z.boolean()),
    startCode: z.optional(shortText),
  })
  .check(z.refine(({ opensAt = 0, closesAt = Infinity }) => opensAt < closesAt));
export type ExamSettings = z.infer<typeof settingsSchema>;

/** An exam of an earlier release has no settings, and is open to everybody. */
export const NEW_EXAM_SETTINGS: ExamSettings = { sittings: 1, isHeld: true, needsApproval: true };

/** Where `student` is optional, leaving it out means everybody. */
const actionSchema = z.discriminatedUnion('kind', [
  z.object({ kind: kind('settings'), settings: settingsSchema }),
  z.object({
    kind: kind('extra-time'),
    student: z.optional(shortText),
    minutes: between(-EXAM_LIMITS.minutes, EXAM_LIMITS.minutes),
  }),
  z.object({ kind: kind('collect'), student: z.optional(shortText) }),
  z.object({ kind: kind('reviews'), areReleased: z.boolean() }),
  /** Allows sitting `number`, beyond the limit and after the closing time. */
  z.object({ kind: kind('allow-sitting'), student: shortText, number: between(1, EXAM_LIMITS.sittings) }),
  z.object({ kind: kind('reopen'), student: shortText, number: whole, minutes }),
  /** Grades the first `length` entries of a branch. */
  z.object({ kind: kind('count'), student: shortText, number: whole, branch: requestId, length: whole }),
  z.object({ kind: kind('approve'), students: z.array(shortText) }),
  z.object({ kind: kind('accept-results'), student: shortText }),
]);
export type ExamAction = z.infer<typeof actionSchema>;

export const changeSchema = z.object({ id: requestId, lab: shortText, action: actionSchema });
export type ExamChange = z.infer<typeof changeSchema>;

export const loggedChangeSchema = z.extend(changeSchema, {
  at: time,
  /** Whether a `count` took in late input. The sitting can't tell afterwards, since reopening makes its input timely. */
  countsLateInput: z.optional(z.boolean()),
});
export type LoggedChange = z.infer<typeof loggedChangeSchema>;

export interface ExamRules {
  readonly settings: ExamSettings;
  readonly extraMinutes: number;
  /** The highest sitting that the instructor has allowed this student personally, or 0. */
  readonly granted: number;
  readonly isApproved: boolean;
  readonly areReviewsReleased: boolean;
}

/** One exam's rules for a student, or those that apply to everybody. */
export function rulesOf(changes: readonly LoggedChange[], student?: string): ExamRules {
  let settings: ExamSettings = { sittings: 1 };
  let extraMinutes = 0;
  let granted = 0;
  let isApproved = false;
  let areReviewsReleased = false;

  for (const { action, at } of changes) {
    if ('student' in action && action.student !== undefined && action.student !== student) continue;

    if (action.kind === 'settings') settings = action.settings;
    if (action.kind === 'extra-time') extraMinutes = Math.max(0, extraMinutes + action.minutes);
    if (action.kind === 'allow-sitting') granted = Math.max(granted, action.number);
    if (action.kind === 'approve' && student) isApproved ||= action.students.includes(student);
    if (action.kind === 'reviews') areReviewsReleased = action.areReleased;
    if (action.kind === 'collect' && action.student === undefined) {
      settings = { ...settings, closesAt: Math.min(at, settings.closesAt ?? at) };
      granted = 0;
    }
  }
  return { settings, extraMinutes, granted, isApproved, areReviewsReleased };
}
