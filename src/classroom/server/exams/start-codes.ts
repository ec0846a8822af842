import { ClassError } from '../../live/protocol';
import { EXAM_LIMITS } from '../../sittings/protocol';
import { isSameCode } from '../codes';

/** Students copy the code from a board. */
const normalized = (code: string) => code.normalize('NFKC').replace(/\s/g, '').toLowerCase();

/** Checks start codes. They are short, so a student gets only a few tries a minute. */
export class StartCodes {
  readonly #missedAt = new Map<string, number[]>();

  /** Throws ClassError. */
  check(student: string, given: string, expected: string, now: number): void {
    const misses = (this.#missedAt.get(student) ?? []).filter((at) => now < at + 60_000);
    if (misses.length >= EXAM_LIMITS.startCodeTriesPerMinute) throw new ClassError('start-code-tries');
    if (isSameCode(normalized(given), normalized(expected))) return;

    this.#missedAt.set(student, [...misses, now]);
    throw new ClassError('start-code');
  }
}
