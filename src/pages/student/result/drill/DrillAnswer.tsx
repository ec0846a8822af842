import { useEffect, useState } from 'react';
import type { Debrief } from '../../../../drills/debrief';
import { useMessages, useTranslate } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { askDrill } from '../../drills/ask';
import { Cautions } from '../Cautions';
import { CauseReport } from './CauseReport';
import { ModelRepair } from './ModelRepair';
import { answerMessages } from './messages';
import { RepairReport } from './RepairReport';
import './drill-answer.css';

/** What only a drill's result has: the causes that were planted, and their repair beside the student's. */
export default function DrillAnswer({ hasGivenUp }: { hasGivenUp: boolean }) {
  const t = useMessages(answerMessages);
  const translate = useTranslate();
  const [debrief, setDebrief] = useState<Debrief | null>();

  useEffect(() => {
    askDrill('debrief', !hasGivenUp).then(setDebrief, (error) => {
      setDebrief(null);
      showError(error);
    });
  }, [hasGivenUp]);

  if (!debrief)
    return (
      <p className="goal-reason" role="status">
        {debrief === null ? t.unavailable : t.preparing}
      </p>
    );

  return (
    <div className="debrief">
      {debrief.causes.map((cause) => (
        <CauseReport key={cause.id} cause={cause} />
      ))}
      {debrief.safeguards.weakened.map(({ key, text, reason }) => (
        <p key={key} className="attempt-note">
          {t.weakened} {translate(text)} {translate(reason)}
        </p>
      ))}
      <ModelRepair debrief={debrief} />
      <RepairReport debrief={debrief} />
      <Cautions startsAtOnce risks={debrief.risks} />
    </div>
  );
}
