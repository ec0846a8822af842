import { useState } from 'react';
import { sittingOf } from '../../../../lab/format/sitting-key';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { usePage } from '../../pages';
import { sittingMessages } from './messages';
import SittingClock from './SittingClock';
import { returnToSitting } from './sitting';
import { type OpenSitting, useSitting } from './state';

/** In the class bar: what a student in a running exam must know, wherever on the site they are. */
export function SittingNotice() {
  const open = useSitting((state) => state.open);
  return open?.phase === 'running' && <Notice key={open.sitting.id} open={open} />;
}

function Notice({ open: { sitting, problem, isStorageFailing } }: { open: OpenSitting }) {
  const t = useMessages(sittingMessages);
  const { close } = useMessages().app;
  const [knownDeadline, setKnownDeadline] = useState(sitting.deadline);
  const addedMinutes = Math.round((sitting.deadline - knownDeadline) / 60_000);
  const isInLab = useSession(({ view }) => sittingOf(view.labId) === sitting.id);
  const isInWorkspace = usePage(({ page }) => page === null);
  const isOpening = useSitting((state) => state.isOpening);
  const isWorkReplaced = useSitting((state) => state.isWorkReplaced);

  return (
    <>
      {!(isInLab && isInWorkspace) && !isOpening && (
        <div className="class-offer">
          <b>{t.running}</b>
          <SittingClock />
          <button type="button" className="button primary" onClick={() => void returnToSitting()}>
            {t.return}
          </button>
        </div>
      )}
      {addedMinutes !== 0 && (
        <div className="class-offer">
          <b role="alert">{t.changed(addedMinutes)}</b>
          <button type="button" className="button" onClick={() => setKnownDeadline(sitting.deadline)}>
            {close}
          </button>
        </div>
      )}
      {isWorkReplaced && (
        <div className="class-offer">
          <b role="alert">{t.replaced}</b>
          <button type="button" className="button" onClick={() => useSitting.setState({ isWorkReplaced: false })}>
            {close}
          </button>
        </div>
      )}
      {problem && isStorageFailing && (
        <b className="class-offer" role="alert">
          {t.notStored}
        </b>
      )}
    </>
  );
}
