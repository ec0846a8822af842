/** What was seen: the check's finding, and what an experiment shows to be in its way. */
import type { Command } from '../../analysis/diagnosis/cause';
import { experiment } from '../../analysis/diagnosis/experiment';
import { entryOf } from '../../kernel/records';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Blame } from '../card/blame';
import { sentencesOf } from '../card/heading';
import { isInEffect, mainEffectsOf } from '../chain/history';
import type { Inquiry } from '../chain/inquiry';
import { mechanismOf } from '../chain/mechanism';
import { straysOf } from '../chain/provenance';
import { lookFor } from '../chain/statements';
import { namesIn } from '../edits/tokens';
import { MESSAGES } from '../messages';
import { lookAt, seenOf } from '../observation';
import { placementSeen } from '../placement-seen';

export interface Observation {
  /** All that the check says. */
  readonly seen: Translated;
  /** The part of it that a card shows. */
  readonly finding: Translated;
  /** Where a request is refused, or why a resource fails. It is gone in the cured copy. */
  readonly obstacle?: Translated;
  /** Where the resources run, for a check about that. */
  readonly placement?: Translated;
  /** It was seen after the check's own actions, such as a crash. */
  readonly isAfterActions: boolean;
  readonly look?: Command;
}

/** A goal says that it tried something in a copy, lest students look for traces of that. To a card, that is a test. */
const withoutMethod = ({ ko, en }: Translated): Translated => ({
  ko: ko.replace(/(클러스터의? |(?<!의 ))복사본에서 /g, '테스트에서 '),
  en: en.replace(/\b(in) a copy( of the cluster|(?! of))/gi, '$1 a test'),
});

export async function observationOf(inquiry: Inquiry, blames: readonly Blame[], cured?: World): Promise<Observation> {
  const { subject, check, failure, standing, graded } = inquiry;
  const title = 'goal' in subject ? subject.goal.text : subject.trial.title;

  // A question's own text replies to a wrong answer.
  const isUnanswered = 'goal' in subject && subject.goal.question && !entryOf(graded.lab?.answers, subject.goal.id);
  const seen = isUnanswered ? MESSAGES.unanswered : seenOf(failure, standing, graded);

  // A weakness is followed by general advice, which may not fit this cluster or its tools.
  const finding = 'weaknesses' in check && check.weaknesses ? sentencesOf(seen)[0] : seen;

  const isMistake = blames.some(({ kind, quotes }) => kind === 'given' || quotes.length > 0);
  const obstacle = cured && isMistake ? await mechanismOf(inquiry, cured) : undefined;

  return {
    seen,
    finding: seen.en ? withoutMethod(finding) : title,
    obstacle,
    placement: obstacle ? undefined : await placementSeen(check, graded),
    isAfterActions: !obstacle && 'behaviour' in check && Boolean(check.after?.check.behaviour),
    look: await lookAt(check, failure, graded),
  };
}

/** The first of the commands that prints something else once the finding is gone. */
export async function firstTelling(
  looks: readonly (Command | undefined)[],
  { world, graded }: Inquiry,
  cured = graded,
): Promise<Command | undefined> {
  for (const look of cured === graded ? [] : looks) {
    if (!look) continue;

    const failing = await experiment(world, look);
    const passing = await experiment(cured, look);
    if (failing?.stdout !== passing?.stdout || failing?.stderr !== passing?.stderr) return look;
  }
  return undefined;
}

/** A command that shows what the blamed line has left, for a check that has no command of its own. */
export function lookAtLine(inquiry: Inquiry, { quotes }: Blame): Command | undefined {
  const { work, world } = inquiry;
  const played = work.played.find(({ line }) => line === quotes[0]?.line);
  const left =
    played && [...straysOf(inquiry, played), ...mainEffectsOf(played)].find((each) => isInEffect(each, world));

  return left && lookFor(world, left);
}

/** Of several causes, what was seen goes with the one that it has the most names in common with. */
export function observedAmong(blames: readonly Blame[], observation: Observation): Blame | undefined {
  const { en } = observation.obstacle ?? observation.placement ?? observation.finding;
  const names = new Set(namesIn(en).filter(({ length }) => length > 3));
  const overlapOf = ({ wanted = [], quotes }: Blame) => {
    const texts = [...wanted.map(({ subject, key }) => `${subject} ${key}`), ...quotes.map(({ line }) => line.command)];
    return new Set(namesIn(texts.join(' ')).filter((name) => names.has(name))).size;
  };
  return blames.toSorted((one, other) => overlapOf(other) - overlapOf(one))[0];
}
