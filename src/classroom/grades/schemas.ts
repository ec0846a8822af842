import * as z from 'zod/mini';
import { type Entries, gradesKey } from '../gradebook/entries';
import {
  ADMITTED,
  HELD,
  HELD_FOR,
  INHERITED,
  OVERRIDE,
  RECEIVED,
  RECORD,
  SERVED_EXAMS,
  SITTING,
  valuesUnder,
} from './keys';

const text = z.string();
const time = z.int().check(z.minimum(0), z.maximum(8.64e15));
const score = z.object({ points: z.number(), of: z.number(), passed: z.boolean() });
const list = z.array(z.object({}));

const SCHEMAS = {
  [RECORD]: z.object({
    release: text,
    basis: z.object({ print: text, withdrawn: z.array(text) }),
    verified: z.optional(z.object({ score, verdicts: list, steps: list })),
  }),
  [OVERRIDE]: z.object({
    person: text,
    holder: z.optional(z.object({ name: text, sender: z.optional(text) })),
    lab: text,
    number: z.int(),
    at: time,
    reason: text,
    to: z.optional(score),
  }),
  [SITTING]: z.object({
    student: text,
    name: text,
    lab: text,
    number: z.int(),
    endedAt: z.optional(time),
    results: z.array(text),
  }),
  [INHERITED]: z.object({ student: text, lab: text, grade: score, withdrawn: z.array(text) }),
  [RECEIVED]: time,
  [HELD]: text,
  [HELD_FOR]: text,
  [ADMITTED]: z.array(text),
  [SERVED_EXAMS]: z.array(text),
  [gradesKey('')]: z.record(text, score),
};

/** Checks what the views rely on in a backup's entries about grades. Throws SyntaxError or a ZodError. */
export function validateGradeEntries(entries: Entries): void {
  for (const [prefix, schema] of Object.entries(SCHEMAS)) z.parse(z.array(schema), valuesUnder(entries, prefix));
}
