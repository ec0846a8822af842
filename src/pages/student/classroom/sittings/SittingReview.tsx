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
import '../../drills/drills.css';

/** Above the text of a sitting whose review has been released. */
export default function SittingReview({ lab }: { lab: LabView }) {
  return (
    <>
      <p className="attempt-note">{useMessages(sittingMessages).inReview}</p>
      {lab.isDrill && lab.isOver && <DrillReview />}
    </>
  );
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
