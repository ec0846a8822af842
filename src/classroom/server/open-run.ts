import { RefusalError } from '../../engine/class/refusal';
import { wholeCode } from '../../engine/steps/split-run';
import { ClassError } from '../live/protocol';
import { partWithEarlierWork, runContentSchema } from '../record/parts';
import type { PartStore } from './part-store';
import { parse } from './requests';

/** The code of the run that a student had open last, with its earlier steps. Throws ClassError. */
export function openRunOf(parts: PartStore, student: string): string {
  const contentOf = (version = 0) => Buffer.from(parts.content(student, version));
  const { code, earlier } = parse(runContentSchema, contentOf(parts.head(student).open?.version));
  if (earlier === undefined) return code;

  const text = contentOf(partWithEarlierWork(parts.list(student), earlier)?.version).toString();
  try {
    return wholeCode({ code, earlier: text });
  } catch (error) {
    throw error instanceof RefusalError ? new ClassError('invalid') : error;
  }
}
