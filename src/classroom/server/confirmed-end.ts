import * as z from 'zod/mini';
import { readAs } from '../../engine/class/code';
import { RefusalError } from '../../engine/class/refusal';
import { runSchema } from '../../engine/class/run';
import { keyOf } from '../../engine/steps/known-ends';
import { recover } from '../../kernel/expected-errors';

/** Reads the graders' file of the end that has this key. */
export type EndFiles = (key: string) => Uint8Array | undefined;

/** Each key hashes all the input before it, and a student decides how much that is. */
const PARTS_TRIED = 10;

const withRun = z.object({ run: runSchema });

/** The file of the latest world on the way to a run's start that the graders have reached. */
export function confirmedEndOf(code: string, endFiles: EndFiles): Uint8Array | undefined {
  const earlier = recover(RefusalError, null, () => readAs(withRun, code))?.run.start.earlier ?? [];

  for (let parts = earlier.length; parts > Math.max(0, earlier.length - PARTS_TRIED); parts--) {
    const file = endFiles(keyOf(earlier.slice(0, parts)));
    if (file) return file;
  }
  return undefined;
}
