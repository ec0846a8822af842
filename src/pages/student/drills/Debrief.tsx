import { useEffect, useState } from 'react';
import type { Debrief as DebriefData } from '../../../drills/debrief';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { OwnChanges } from '../finale/OwnChanges';
import { scrollToTop } from '../lab/scrolling';
import { askDrill } from './ask';
import { type Attempt, useAttempts } from './attempts';
import { CauseReport } from './CauseReport';
import { ModelRepair } from './ModelRepair';
import { drillMessages } from './messages';
import { NextDrill } from './NextDrill';
import { prepareNewDrill } from './open-drill';
import { RepairReport } from './RepairReport';
import { suggestionOf } from './suggestion';
import './drills.css';

/** After a drill, below its ticket: its causes, the evidence in this run, and what the student changed. */
export default function Debrief({ lab }: { lab: string }) {
  const t = useMessages(drillMessages);
  const attempt = useAttempts(({ attempts }) => attempts.find((each) => each.lab === lab));
  if (!attempt || attempt.outcome === 'open') return null;
  return (
    <section className="debrief" aria-label={t.debrief} ref={scrollToTop}>
      <Report attempt={attempt} />
    </section>
  );
}

function Report({ attempt }: { attempt: Attempt }) {
  const { outcome, isHinted, difficulty } = attempt;
  const t = useMessages(drillMessages);
  const [debrief, setDebrief] = useState<DebriefData | null>(null);
  const isSolved = outcome === 'solved';
  useEffect(() => {
    askDrill('debrief', isSolved).then(setDebrief, showError);
  }, [isSolved]);
  useEffect(() => {
    // The drill that was built meanwhile is the wrong one if this one ended otherwise than foreseen.
    if (debrief) prepareNewDrill(suggestionOf(useAttempts.getState().attempts)).catch(showError);
  }, [debrief]);
  if (!debrief)
    return (
      <p className="empty" role="status">
        {t.preparing}
      </p>
    );
  return (
    <>
      <h2>{t.outcome[!isSolved ? 'gave-up' : isHinted ? 'hinted' : 'solved']}</h2>
      <p className="debrief-note">
        {t.level[difficulty]} · {t.typed(debrief.typed)}
      </p>
      {debrief.causes.map((cause) => (
        <CauseReport key={cause.id} cause={cause} />
      ))}
      <ModelRepair debrief={debrief} />
      <RepairReport debrief={debrief} />
      <OwnChanges givenCautions={debrief.risks.flatMap(({ covers }) => covers)} />
      <section>
        <h3>{t.next}</h3>
        <NextDrill attempt={attempt} />
      </section>
    </>
  );
}
