import { useState } from 'react';
import type { LabView } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { scoreMessages } from './score-messages';

/** Ends the work in a lab that is graded after a restart. */
export default function FinishWork({ lab }: { lab: LabView }) {
  const t = useMessages(scoreMessages);
  const [isAsking, setAsking] = useState(false);
  const finish = () => {
    setAsking(false);
    engine().ask('lab.finish', null).catch(showError);
  };
  return (
    <div className="finish" role="status">
      {lab.isGrading ? (
        <p className="status-wait">
          <span className="spinner" /> {t.grading}
        </p>
      ) : (
        <>
          {isAsking && <p>{t.sure}</p>}
          {/* It keeps its place and the focus, so that a double click only opens and closes the question. */}
          <button type="button" className="button" onClick={() => setAsking(!isAsking)}>
            {isAsking ? t.goOn : t.finish}
          </button>
          {isAsking && (
            <button type="button" className="button primary finish-now" onClick={finish}>
              {t.confirm}
            </button>
          )}
        </>
      )}
    </div>
  );
}
