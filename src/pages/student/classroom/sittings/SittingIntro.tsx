import { useEffect, useState } from 'react';
import type { Debrief } from '../../../../drills/debrief';
import type { LabView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { askDrill } from '../../drills/ask';
import { CauseReport } from '../../drills/CauseReport';
import { ModelRepair } from '../../drills/ModelRepair';
import { drillMessages } from '../../drills/messages';
import { RepairReport } from '../../drills/RepairReport';
import { sittingMessages } from './messages';
import { useSitting } from './state';
import { useTimeText } from './use-time-text';
import '../../drills/drills.css';

/** Above the text of a sitting: its terms, or its review once that is released. */
export default function SittingIntro({ lab }: { lab: LabView }) {
  const t = useMessages(sittingMessages);
  if (lab.sitting === 'sealed') return <Terms />;

  return (
    <>
      <p className="attempt-note">{t.inReview}</p>
      {lab.isDrill && lab.isOver && <DrillReview />}
    </>
  );
}

/** A paper is written before the instructor sets the times, so it may state others. */
function Terms() {
  const t = useMessages(sittingMessages);
  const timeText = useTimeText();
  const deadline = useSitting(({ open }) => open?.sitting.deadline);
  return deadline !== undefined && <p className="attempt-note">{t.terms(timeText(deadline))}</p>;
}

function DrillReview() {
  const t = useMessages(drillMessages);
  const [debrief, setDebrief] = useState<Debrief | null>(null);
  useEffect(() => {
    askDrill('debrief', true).then(setDebrief, showError);
  }, []);

  if (!debrief) return <p className="empty">{t.preparing}</p>;
  return (
    <section className="debrief" aria-label={t.debrief}>
      {debrief.causes.map((cause) => (
        <CauseReport key={cause.id} cause={cause} />
      ))}
      <ModelRepair debrief={debrief} />
      <RepairReport debrief={debrief} />
    </section>
  );
}
