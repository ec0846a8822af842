import { type Mistake, MistakeError } from '../../text/mistake';
import type { Language } from '../../text/translated';

/** A position in a lab's files. Lines and columns count from 1; line 1 also stands for a whole file. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column?: number;
}

export type Problem = Place & Mistake;

/** A mistake of a whole file, or of one of its lines. */
export const problemIn = (file: string, mistake: Mistake, line = 1): Problem => ({ file, line, ...mistake });

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Formats a problem as `file:line: message`, which editors can jump to. */
export function problemText({ file, line, message, cure }: Problem, language: Language): string {
  return `${file}:${line}: ${message[language]} → ${cure[language]}`;
}

/** A lab that can't be used. */
export class LabError extends Error {
  override readonly name = 'LabError';

  constructor(readonly problems: readonly Problem[]) {
    super(problems.map((problem) => problemText(problem, 'en')).join('\n'));
  }
}

/** Runs an operation and turns its MistakeError into a LabError at `place`. */
export async function placed<R>(place: Place, operation: () => Promise<R>): Promise<R> {
  try {
    return await operation();
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    throw new LabError([{ ...place, ...error.mistake }]);
  }
}
