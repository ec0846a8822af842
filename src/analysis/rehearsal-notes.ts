import type { Translated } from '../text/translated';
import type { RehearsalNote } from '../world/rehearsal';
import type { World } from '../world/world';

/** The topic of the note by which a copy says that it can't hold the recorded state. */
export const BROKEN_COPY = 'broken-copy';

export const isBrokenCopy = ({ rehearsal }: World): boolean =>
  rehearsal?.notes.some(({ topic }) => topic === BROKEN_COPY) ?? false;

/** A note as one line, for lists that have no headings. */
export function noteText({ kind, topic, resources = [], text: { en, ko } }: RehearsalNote): Translated {
  if (topic === BROKEN_COPY) return { en, ko };

  const subject = `${topic} (${resources.join(', ')})`;
  if (kind === 'stand-in') return { en: `Stand-in for ${subject}: ${en}`, ko: `${subject}의 대역: ${ko}` };
  return kind === 'assumption'
    ? { en: `Assumed: ${en}`, ko: `가정: ${ko}` }
    : { en: `Not in the copy: ${en}`, ko: `사본에 없음: ${ko}` };
}
