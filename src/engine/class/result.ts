import * as z from 'zod/mini';
import { canonical } from '../../lab/format/revision';
import type { ExamResult } from '../ports';
import { fingerprint } from '../replay/fingerprint';
import { formatSchema, hasItsFormat, outcomeSchema, releaseSchema, runSchema } from './run';

export const NAME_MAX = 255;
const short = z.string().check(z.maxLength(NAME_MAX));

/** What a student hands in. Nothing in it is trusted: points come from replaying `run`. Optional fields were added in 0.2.0. */
export const resultSchema = z
  .object({
    quorate: z.literal('result'),
    format: formatSchema,
    release: z.optional(releaseSchema),
    name: short,
    /** By the student's clock. */
    date: short,
    lab: short,
    /** Fingerprint of the lab's whole folder. */
    labPrint: short,
    /** The revision of the lab that the verdicts refer to. */
    revision: z.optional(short),
    /** Tells a student's attempts at an imported lab apart, since a correction may make any of them the best. Added in 1.1.0. */
    attempt: z.optional(short),
    /** The aids that were locked while the student worked. Most of them leave no trace in the log. */
    locked: z.optional(z.array(short)),
    /** How the attempt counted, by the student's page; a replay can't confirm it. Added in 0.6.0, for labs that have both modes. */
    mode: z.optional(z.enum(['guided', 'challenge'])),
    /** The student gave this drill up and read its debrief, by their page. Added in 1.1.0. */
    gaveUp: z.optional(z.literal(true)),
    /** How often a timed exam was begun, by the student's page, if more than once. Added in 1.1.0. */
    sittings: z.optional(z.int().check(z.minimum(2))),
    /** The deadline of an exam that is still running, in ms since 1970. Added in 1.2.0. */
    endsAt: z.optional(z.number()),
    /** Tells students of the same name apart: a random id of their browser. */
    sender: z.optional(short),
    ...outcomeSchema.shape,
    /** The outcome of each trial of the lab's test, by the student's page. Absent if it is unknown. Added in 2.0.0. */
    test: z.optional(z.array(z.object({ id: z.string(), verdict: short, isUnneeded: z.optional(z.literal(true)) }))),
    worldPrint: short,
    /** Checksum of everything else. It shows a careless edit, but anybody can compute it again. */
    seal: short,
    /** Null if the work began in a world from a file. */
    run: z.nullable(runSchema),
  })
  .check(hasItsFormat);

export type Result = z.infer<typeof resultSchema>;

/** Independent of the order of fields, which may change when a world is saved and read again. */
export const printOf = (data: unknown): string => fingerprint(canonical(data));

export const sealed = (result: Omit<Result, 'seal'>): Result => ({ ...result, seal: printOf({ ...result, seal: '' }) });

/** The result with the outcome of its lab's test. */
export const withTest = (result: Result, { faults }: ExamResult): Result =>
  sealed({ ...result, test: faults.map(({ id, verdict, isUnneeded }) => ({ id, verdict, isUnneeded })) });
