import { useEffect, useState } from 'react';
import type { Debrief } from '../../../lab/drills/debrief';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { askDrill } from './ask';
import { type Attempt, useAttempts } from './attempts';
import { CauseReport } from './CauseReport';
import { drillMessages } from './messages';
import { NextDrill } from './NextDrill';
import { RepairReport } from './RepairReport';
import './drills.css';

/** After a drill: its causes, the evidence in this run, and what the student changed. */
export default function DebriefPanel() {
  const t = useMessages(drillMessages);
  const lab = useSession(({ view }) => view.lab?.id);
  const attempt = useAttempts(({ attempts }) => attempts.find((each) => each.lab === lab));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="debrief" aria-label={t.debrief} tabIndex={0}>
      {attempt && attempt.outcome !== 'open' ? (
        <Report key={lab} attempt={attempt} />
      ) : (
        <p className="empty">{t.noDebrief}</p>
      )}
    </section>
  );
}

function Report({ attempt: { outcome, isHinted, difficulty } }: { attempt: Attempt }) {
  const t = useMessages(drillMessages);
  const [debrief, setDebrief] = useState<Debrief | null>(null);
  const isSolved = outcome === 'solved';
  useEffect(() => {
    askDrill('debrief', isSolved).then(setDebrief, showError);
  }, [isSolved]);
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
      <RepairReport debrief={debrief} />
      <section>
        <h3>{t.next}</h3>
        <NextDrill />
      </section>
    </>
  );
}
