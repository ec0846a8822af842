import type { Translated } from '../text/translated';
import type { RehearsalNote } from '../world/rehearsal';

/** A note as one line, for lists that have no headings. */
export function noteText({ kind, topic, resources = [], text: { en, ko } }: RehearsalNote): Translated {
  const subject = `${topic} (${resources.join(', ')})`;
  if (kind === 'stand-in') return { en: `Stand-in for ${subject}: ${en}`, ko: `${subject}의 대역: ${ko}` };
  return kind === 'assumption'
    ? { en: `Assumed: ${en}`, ko: `가정: ${ko}` }
    : { en: `Not in the copy: ${en}`, ko: `사본에 없음: ${ko}` };
}
