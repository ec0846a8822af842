import type { Translated } from './schema';

/** A position in a lab's files. Lines and columns count from 1; line 1 also stands for a whole file. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column?: number;
}

/** An error message and its remedy. */
export interface Mistake {
  readonly message: Translated;
  readonly cure: Translated;
}

export type Problem = Place & Mistake;

/** A mistake of a whole file, or of one of its lines. */
export const problemIn = (file: string, mistake: Mistake, line = 1): Problem => ({ file, line, ...mistake });

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Formats a problem as `file:line: message`, which editors can jump to. */
export function problemText({ file, line, message, cure }: Problem, language: keyof Translated): string {
  return `${file}:${line}: ${message[language]} → ${cure[language]}`;
}

/** A lab that can't be used. */
export class LabError extends Error {
  override readonly name = 'LabError';

  constructor(readonly problems: readonly Problem[]) {
    super(problems.map((problem) => problemText(problem, 'en')).join('\n'));
  }
}

/** A mistake whose position is not known where it is found. `placed` adds the position. */
export class MistakeError extends Error {
  constructor(readonly mistake: Mistake) {
    super(`${mistake.message.en} → ${mistake.cure.en}`);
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
