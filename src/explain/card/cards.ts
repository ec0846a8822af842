/** Lays out each verified cause as a card. */
import { distinctBy } from '../../analysis/review/rule';
import { joined } from '../../text/translated';
import type { Verified } from '../evidence/verify';
import type { Card } from './card';
import { cardLineOf } from './card-line';
import { asSeenInTest, covers, headingOf, sentencesOf, withDistinctTitles } from './heading';

const LINES_MAX = 2;
/** A misconception may take a line on each node. */
const IDEA_LINES_MAX = 3;

export function cardsOf({ inquiry, observation, blames }: Verified): Card[] {
  const plain = headingOf(observation.finding, observation.obstacle ?? observation.placement);
  const heading = observation.isAfterActions ? asSeenInTest(plain) : plain;

  const cards = blames.map((blame) => {
    const { kind, quotes, fact, note, reason, isEvident, isObserved } = blame;
    const head = isObserved || !fact ? heading : { title: sentencesOf(fact)[0] };
    const isInHead = !isObserved || (fact && covers(joined(...Object.values(head)), fact));
    const notes = [isEvident || isInHead ? undefined : fact, note].filter((each) => each !== undefined);

    const lines = quotes.map((quote) => cardLineOf(inquiry, quote));
    const linesMax = quotes[0]?.evidence === 'misconception' ? IDEA_LINES_MAX : LINES_MAX;
    return {
      kind,
      ...head,
      lines: distinctBy(lines, ({ number, text }) => `${number} ${text}`).slice(0, linesMax),
      note: notes.length > 0 ? joined(...notes) : undefined,
      fact: isInHead ? undefined : fact,
      rule: reason?.text,
      look: blame.look ?? observation.look,
      reading: reason?.chapter,
    };
  });
  return withDistinctTitles(cards);
}
