import * as z from 'zod/mini';
import type { Verdict } from '../ports';
import { fingerprint } from '../replay/fingerprint';
import { runSchema } from './run';

export const NAME_MAX = 255;
const short = z.string().check(z.maxLength(NAME_MAX));

/** What a student hands in. Nothing in it is believed: the run is its signature. */
export const resultSchema = z.object({
  quorate: z.literal('result'),
  format: z.literal(1),
  name: short,
  /** By the student's clock. */
  date: short,
  lab: short,
  labPrint: short,
  verdicts: z.record(z.string(), z.enum(['met', 'unmet', 'unsettled'])),
  worldPrint: short,
  /** Of all the rest: shows an edit, though not one by somebody who computes it anew. */
  seal: short,
  /** Null: the work began in a world from a file. */
  run: z.nullable(runSchema),
});

export type Result = z.infer<typeof resultSchema>;

export const sealed = (result: Omit<Result, 'seal'>): Result => ({ ...result, seal: printOf({ ...result, seal: '' }) });

export const claimsOf = (verdicts: readonly Verdict[]): Result['verdicts'] =>
  Object.fromEntries(verdicts.map(({ goal, verdict }) => [goal, verdict]));

/** The name that its author gave a lab, without the fingerprint of one that was handed out. */
export const labIdOf = (key: string): string => key.replace(/@.*/s, '');

/** Whatever the order of fields: a world that was saved and read again may get them in another one. */
export function printOf(data: unknown): string {
  const sorted = (_key: string, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return fingerprint(JSON.stringify(data, sorted));
}
