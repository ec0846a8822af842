/** The first part of a card: the check's finding, the cluster's diagnosis, and a command that shows them. */
import type { Cause, Command } from '../../analysis/diagnosis/cause';
import { entryOf } from '../../kernel/records';
import type { Failure } from '../../lab/grading/failure';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Inquiry } from '../inquiry';
import { MESSAGES } from '../messages';
import type { Standing } from '../subject';
import { namesIn, renamed } from '../words/tokens';
import { diagnosisOf } from './diagnosis';
import { asSeenInTest, type Heading, headingOf, sentencesOf } from './heading';
import { lookAt } from './look';
import { placementSeen } from './placement';

export interface Observation {
  /** All that the check says. */
  readonly seen: Translated;
  /** The part of it that a card shows. */
  readonly heading: Heading;
  readonly diagnosis?: Cause;
  readonly look?: Command;
}

/** A check is often made for each machine, and the first that fails needn't be the one at fault. So all are named. */
export function seenOf({ reason }: Failure, standing: Standing, world: World): Translated {
  const machines = Object.keys(world.machines);
  const [named, another] = machines.filter((name) => namesIn(reason.en).includes(name));
  if (named === undefined || another !== undefined) return reason;
  const reasons = [...standing.values()].map((failure) => failure?.reason.en);
  const others = machines.filter((name) => name !== named && reasons.includes(renamed(reason.en, named, name)));
  return others.length > 0 ? joined(reason, MESSAGES.sameOn(others.join(', '))) : reason;
}

/** A goal says that it tried something in a copy, lest students look for traces of that. To a card, that is a test. */
const withoutMethod = ({ ko, en }: Translated): Translated => ({
  ko: ko.replace(/(클러스터의? |(?<!의 ))복사본에서 /g, '테스트에서 '),
  en: en.replace(/\b(in) a copy( of the cluster|(?! of))/gi, '$1 a test'),
});

/** Beside a known cause, the diagnosis would repeat it, or tell of its consequences. */
export async function observationOf(inquiry: Inquiry, hasCause = false): Promise<Observation> {
  const { subject, check, failure, standing, graded } = inquiry;

  // A question's own text replies to a wrong answer.
  const isUnanswered = 'goal' in subject && subject.goal.question && !entryOf(graded.lab?.answers, subject.goal.id);
  const seen = isUnanswered ? MESSAGES.unanswered : seenOf(failure, standing, graded);

  // A weakness is followed by general advice, which may not fit this cluster or its tools.
  const finding = 'weaknesses' in check && check.weaknesses ? sentencesOf(seen)[0] : seen;
  const title = 'goal' in subject ? subject.goal.text : subject.trial.title;

  const [diagnosis] = hasCause ? [] : await diagnosisOf(failure, graded);
  const detail = diagnosis?.text ?? (await placementSeen(check, graded));
  const heading = headingOf(seen.en ? withoutMethod(finding) : title, detail);
  const isAfterActions = !diagnosis && 'behaviour' in check && check.after?.check.behaviour;

  return {
    seen,
    heading: isAfterActions ? asSeenInTest(heading) : heading,
    diagnosis,
    look: await lookAt(check, failure, graded),
  };
}
