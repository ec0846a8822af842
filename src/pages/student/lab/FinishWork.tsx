import { useState } from 'react';
import type { PendingWork } from '../../../engine/exam/pending-work';
import type { LabView } from '../../../engine/view';
import { WITHHELD } from '../../../lab/grading/display';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { usePolicy } from '../../shared/state/policy';
import { Dialog } from '../../shared/ui/Dialog';
import { PendingWorkNote } from './PendingWorkNote';
import { scoreMessages } from './score-messages';

/** Ends the work in a lab that is graded after a restart. */
export default function FinishWork({ lab }: { lab: LabView }) {
  const t = useMessages(scoreMessages);
  const translate = useTranslate();
  const { isFinishFinal } = usePolicy();
  const [isAsking, setAsking] = useState(false);
  const [pending, setPending] = useState<readonly PendingWork[]>([]);
  const ask = () => {
    setPending([]);
    setAsking(true);
    engine().ask('lab.pendingWork', null).then(setPending, showError);
  };
  const finish = () => {
    setAsking(false);
    engine().ask('lab.finish', null).catch(showError);
  };
  if (lab.isGrading)
    return (
      <span className="status-wait" role="status">
        <span className="spinner" /> {t.grading}
      </span>
    );
  return (
    <>
      <button type="button" className="button large" onClick={ask}>
        {t.finish}
      </button>
      {isAsking && (
        <Dialog title={t.finish} close={() => setAsking(false)}>
          {lab.withheld ? (
            <p>{translate(WITHHELD[lab.withheld])}</p>
          ) : (
            <p>
              {lab.gradeAfterRestart ? t.sure : t.sureAsItIs} {isFinishFinal && t.final}
            </p>
          )}
          <PendingWorkNote work={pending} heading="ungraded" />
          <div className="dialog-buttons">
            <button type="button" className="button" data-autofocus onClick={() => setAsking(false)}>
              {t.goOn}
            </button>
            <button type="button" className="button primary" disabled={lab.withheld !== undefined} onClick={finish}>
              {t.confirm}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
