/** Turns a verified cause into plain data. */
import { distinctBy } from '../../analysis/review/rule';
import { joined, type Translated } from '../../text/translated';
import type { Verified } from '../evidence/verify';
import type { Cause, Explanation } from '../explanation';
import { shown } from './card-line';
import { cardsOf } from './cards';
import { withDistinctTitles } from './heading';
import { NOTES } from './notes';

const known = (texts: readonly (Translated | undefined)[]) => texts.filter((text) => text !== undefined);

function causeOf({ account, blames, observation }: Verified): Cause | null {
  if (!account) return null;

  const texts = known(blames.flatMap(({ fact, note }) => [fact, note]));
  const reasons = known([observation.obstacle, ...blames.map(({ reason }) => reason?.text)]);
  const lines = blames.flatMap(({ quotes }) => quotes.slice(0, 2).map(shown));

  // A misconception's text tells the whole cause.
  const [idea] = texts.length === 0 && blames[0]?.idea ? reasons.splice(-1) : [];
  return {
    ...account,
    text: texts.length > 0 ? joined(...texts) : (idea ?? observation.finding),
    look: blames[0]?.look,
    lines: distinctBy(lines, ({ number, machine, text }) => `${number} ${machine} ${text}`),
    ...(reasons.length > 0 && { mechanism: joined(...reasons) }),
  };
}

/** It has no repair yet. */
export function explanationOf(verified: Verified): Explanation {
  const { subject } = verified.inquiry;
  const { seen, look } = verified.observation;

  return {
    subject:
      'goal' in subject
        ? { kind: 'goal', id: subject.goal.id, title: subject.goal.text }
        : { kind: 'trial', id: subject.trial.id, title: subject.trial.title },
    seen,
    look,
    cause: causeOf(verified),
    cards: cardsOf(verified),
    trials: [],
    replays: 0,
  };
}

/** For a failure that an earlier mistake hides, so that the student can't see it yet. */
export const asHidden = (explanation: Explanation): Explanation => ({
  ...explanation,
  cards: explanation.cards.map((card) => ({ ...card, title: NOTES.afterRepair(card.title) })),
});

/** `later` explains what still fails after the repair of `first`. */
export function followedBy(first: Explanation, later: Explanation): Explanation {
  const { cause } = first;
  if (!cause || !later.cause) return first;

  return {
    ...first,
    cause: {
      ...cause,
      text: joined(cause.text, later.cause.text),
      lines: [...cause.lines, ...later.cause.lines],
      machines: [...new Set([...cause.machines, ...later.cause.machines])],
      corrected: [...cause.corrected, ...later.cause.corrected],
    },
    cards: withDistinctTitles([...first.cards, ...later.cards]),
    repair: [...(first.repair ?? []), ...(later.repair ?? [])],
    isRepaired: later.isRepaired,
  };
}
