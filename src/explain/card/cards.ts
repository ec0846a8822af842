/** Makes a card of each cause: adds what was seen, and the rule. */
import type { Command } from '../../analysis/diagnosis/cause';
import { distinctBy } from '../../analysis/review/rule';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Inquiry } from '../chain/inquiry';
import { authorsReason } from '../chain/mechanism';
import { namesIn } from '../edits/tokens';
import { errorOf } from '../quotation';
import { ruleFor } from '../rules';
import type { Blame } from './blame';
import type { Card } from './card';
import { cardLineOf } from './card-line';
import { asSeenInTest, covers, headingOf, sentencesOf, withDistinctTitles } from './heading';

const LINES_MAX = 2;

export interface Observation {
  /** What the check says. */
  readonly seen: Translated;
  /** Where a request is refused, or why a resource fails. */
  readonly obstacle?: Translated;
  /** It was seen after the check's own actions, such as a crash. */
  readonly isAfterActions?: boolean;
  readonly look?: Command;
}

/** Of several causes, what was seen goes with the one that it has the most names in common with. */
function observedAmong(blames: readonly Blame[], { seen, obstacle = seen }: Observation): Blame | undefined {
  const names = new Set(namesIn(obstacle.en).filter(({ length }) => length > 3));
  const overlapOf = ({ wanted = [], quotes }: Blame) => {
    const texts = [...wanted.map(({ subject, key }) => `${subject} ${key}`), ...quotes.map(({ line }) => line.command)];
    return new Set(namesIn(texts.join(' ')).filter((name) => names.has(name))).size;
  };
  return blames.toSorted((one, other) => overlapOf(other) - overlapOf(one))[0];
}

function ruleOf({ work, world, failure }: Inquiry, cured: World, blame: Blame, isObserved: boolean) {
  const { wanted = [], origin, quotes } = blame;
  const played = work.played.find(({ line }) => line === quotes[0]?.line);
  const line = played && { command: played.line.command, error: played.status === 0 ? undefined : errorOf(played) };
  const steps = blame.steps?.map(({ command }) => command);

  return ruleFor({ world, cured, wanted, origin, line, steps, failure: isObserved ? failure : undefined });
}

export function cardsOf(inquiry: Inquiry, cured: World, blames: readonly Blame[], observation: Observation): Card[] {
  const observed = observedAmong(blames, observation);
  const plain = headingOf(observation.seen, observation.obstacle);
  const heading = observation.isAfterActions ? asSeenInTest(plain) : plain;

  const cards = blames.map((blame) => {
    const { kind, quotes, fact, note, isEvident } = blame;
    const head = blame === observed || !fact ? heading : { title: sentencesOf(fact)[0] };
    const isInHead = blame !== observed || (fact && covers(joined(...Object.values(head)), fact));
    const notes = [isEvident || isInHead ? undefined : fact, note].filter((each) => each !== undefined);

    const lines = quotes.map((quote) => cardLineOf(inquiry, quote));
    const rule = blame.rule ? undefined : ruleOf(inquiry, cured, blame, blame === observed);
    return {
      kind,
      ...head,
      lines: distinctBy(lines, ({ number, text }) => `${number} ${text}`).slice(0, LINES_MAX),
      note: notes.length > 0 ? joined(...notes) : undefined,
      fact: isInHead ? undefined : fact,
      rule:
        blame.rule ??
        rule?.text ??
        (blames.length === 1 && blame.origin !== 'failed' ? authorsReason(inquiry, cured) : undefined),
      look: rule?.look ?? blame.look ?? observation.look,
      reading: rule?.chapter,
    };
  });
  return withDistinctTitles(cards);
}
