import { lazy, Suspense } from 'react';
import type { LabView } from '../../../engine/view';
import { asObligation } from '../../../text/korean-obligation';
import { useMessages, useTranslate } from '../../messages';
import { Sentence } from '../../shared/cause/CauseCard';
import { usePolicy } from '../../shared/state/policy';
import { resultMessages } from './messages';
import { RequirementCauses } from './RequirementCauses';
import type { Requirement } from './requirements';

const Solution = lazy(() => import('./Solution'));

interface Props {
  readonly lab: LabView;
  readonly requirements: readonly Requirement[];
  /** The first failure is explained without being asked. */
  readonly startsAtOnce: boolean;
  readonly countsAsHint: boolean;
}

/** Each requirement with what was seen, the cards of its causes, and its solution. */
export function RequirementList({ lab, requirements, startsAtOnce, countsAsHint }: Props) {
  const { offersCauses } = usePolicy();
  const t = useMessages(resultMessages);
  const translate = useTranslate();
  const first = requirements.find(({ subject }) => subject)?.subject;

  return requirements.map(({ id, title, state, points, of, seen, subject, blocksPass, isAfterRepair, answer }) => {
    const [reason, ...further] = seen.map((text) => <Sentence key={text.en} text={text} />);
    // A Korean goal is a statement in the past tense, which would say that it is met.
    const demand = state === 'met' || answer ? null : asObligation(translate(title));

    return (
      <div key={id} className="requirement" data-answer={id} data-state={state}>
        <h3>
          {demand ?? translate(title)}{' '}
          <span>
            {t.states[state]} {lab.isOver && of > 0 && requirements.length > 1 && `${points} / ${of}`}
          </span>
        </h3>
        {blocksPass && lab.isOver && <p className="goal-reason">{t.blocksPass}</p>}
        {subject && offersCauses ? (
          <RequirementCauses
            lab={lab}
            subject={subject}
            title={requirements.length > 1 ? `${t.states[state]}: ${demand ?? translate(title)}` : t.cause}
            startsAtOnce={startsAtOnce && subject === first}
            countsAsHint={countsAsHint}
          >
            {reason}
          </RequirementCauses>
        ) : (
          reason
        )}
        {further}
        {isAfterRepair && <p className="goal-reason">{t.afterRepair}</p>}
        <Suspense>{answer && <Solution answer={answer} />}</Suspense>
      </div>
    );
  });
}
