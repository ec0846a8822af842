/** A live class gets a run after every few commands. Its earlier work stays the same, so that travels apart from its code. */
import * as z from 'zod/mini';
import { codeOf, readAs } from '../class/code';
import type { Run } from '../class/run';

export interface SplitRun {
  readonly code: string;
  /** The text of the earlier work that the code lacks. */
  readonly earlier?: string;
}

/** No run with an empty list is valid, so what remains can't be mistaken for work that began at a checkpoint. */
export function splitRun(run: Run): [own: Run, earlier?: string] {
  const { earlier } = run.start;
  return earlier ? [{ ...run, start: { ...run.start, earlier: [] } }, JSON.stringify(earlier)] : [run];
}

const withStart = z.object({ run: z.object({ start: z.object({}) }) });

/** Throws RefusalError. */
export function wholeCode({ code, earlier }: SplitRun): string {
  if (earlier === undefined) return code;

  const lecture = readAs(withStart, code);
  const start = { ...lecture.run.start, earlier: readAs(z.array(z.unknown()), earlier) };
  return codeOf({ ...lecture, run: { ...lecture.run, start } });
}
