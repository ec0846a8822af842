/** Turns what the search has found into plain data. */
import { distinctBy } from '../../analysis/review/rule';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Inquiry } from '../chain/inquiry';
import { mechanismOf } from '../chain/mechanism';
import type { Cause, Explanation } from '../explanation';
import { lookAt, seenOf } from '../observation';
import { placementSeen } from '../placement-seen';
import type { Account } from './blame';
import { shown } from './card-line';
import { cardsOf } from './cards';
import { sentencesOf, withDistinctTitles } from './heading';
import { NOTES } from './notes';

const known = (texts: readonly (Translated | undefined)[]) => texts.filter((text) => text !== undefined);

/** A goal says that it tried something in a copy, lest students look for traces of that. To a card, that is a test. */
const withoutMethod = ({ ko, en }: Translated): Translated => ({
  ko: ko.replace(/(클러스터의? |(?<!의 ))복사본에서 /g, '테스트에서 '),
  en: en.replace(/\b(in) a copy( of the cluster|(?! of))/gi, '$1 a test'),
});

function causeOf({ blames, ...cause }: Account, seen: Translated, reasons: readonly Translated[]): Cause {
  const texts = known(blames.flatMap(({ fact, note }) => [fact, note]));
  const lines = blames.flatMap(({ quotes }) => quotes.slice(0, 2).map(shown));
  return {
    ...cause,
    text: texts.length > 0 ? joined(...texts) : seen,
    look: blames[0]?.look,
    lines: distinctBy(lines, ({ number, machine, text }) => `${number} ${machine} ${text}`),
    ...(reasons.length > 0 && { mechanism: joined(...reasons) }),
  };
}

/** It has no repair yet. */
export async function explanationOf(inquiry: Inquiry, account: Account | null, cured?: World): Promise<Explanation> {
  const { subject, check, failure, standing, world, graded } = inquiry;
  const title = 'goal' in subject ? subject.goal.text : subject.trial.title;
  const seen = seenOf(failure, standing, graded);
  const look = await lookAt(check, failure, graded);

  const blames = account?.blames ?? [{ kind: 'unknown', quotes: [] }];
  const obstacle =
    cured && blames.some(({ kind, quotes }) => kind === 'given' || quotes.length > 0)
      ? await mechanismOf(inquiry, cured)
      : undefined;

  // A weakness is followed by general advice, which may not fit this cluster or its tools.
  const finding = 'weaknesses' in check && check.weaknesses ? sentencesOf(seen)[0] : seen;
  const observation = {
    seen: seen.en ? withoutMethod(finding) : title,
    obstacle: obstacle ?? (await placementSeen(check, graded)),
    isAfterActions: !obstacle && 'behaviour' in check && Boolean(check.after?.check.behaviour),
    look,
  };
  const cards = cardsOf(inquiry, cured ?? world, blames, observation);

  return {
    subject:
      'goal' in subject ? { kind: 'goal', id: subject.goal.id, title } : { kind: 'trial', id: subject.trial.id, title },
    seen,
    look,
    cause: account && causeOf(account, observation.seen, known([obstacle, ...cards.map(({ rule }) => rule)])),
    cards,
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
