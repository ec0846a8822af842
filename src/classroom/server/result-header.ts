/** Reads as much of a result as filing needs. */

import * as z from 'zod/mini';
import { isBefore } from '../../kernel/release';
import { text as shortText } from '../live/protocol';
import { parse } from './requests';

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

interface ExamStart {
  readonly seed?: number;
  /** The page that began it could not open a sitting. */
  readonly couldNotSit: boolean;
}

/** Throws ClassError. */
export const readResultHeader = (text: string) => parse(resultHeader, text);

/** `text` is a result whose header has been read. */
export function readExamStart(text: string): ExamStart {
  const run = z.safeParse(runHeader, JSON.parse(text)).data?.run;
  const release = run?.legs[0]?.release;

  return { seed: run?.start.seed, couldNotSit: release !== undefined && isBefore(release, FIRST_WITH_SITTINGS) };
}
