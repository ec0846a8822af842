import type { Translated } from './schema';

/** Where in a lab's folder; lines and columns count from 1. What concerns a whole file stands at its first line. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column?: number;
}

/** What is wrong, and what to do about it. */
export interface Mistake {
  readonly message: Translated;
  readonly cure: Translated;
}

export type Problem = Place & Mistake;

/** A mistake of a whole file, or of one of its lines. */
export const problemIn = (file: string, mistake: Mistake, line = 1): Problem => ({ file, line, ...mistake });

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** One line, in the form that editors jump to. */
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

/** A mistake that was found by somebody who doesn't know its place. */
export class MistakeError extends Error {
  constructor(readonly mistake: Mistake) {
    super(`${mistake.message.en} → ${mistake.cure.en}`);
  }
}

/** Does something that may find a mistake, and gives that its place. Throws LabError. */
export async function placed<R>(place: Place, deed: () => Promise<R>): Promise<R> {
  try {
    return await deed();
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    throw new LabError([{ ...place, ...error.mistake }]);
  }
}
