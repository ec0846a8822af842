import type { PendingWork } from '../../../engine/exam/pending-work';
import { isBegun } from '../../../engine/steps/whereabouts';
import type { Part } from '../../../lab/steps/outline';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { pendingMessages } from '../lab/pending-messages';
import { goOn } from './actions';
import { steppedMessages } from './messages';
import { closeQuestion } from './state';
import styles from './stepped.module.css';

/** Asks before going on ends a program, or replaces later work. */
export function GoOnDialog({ to, running }: { to: Part; running: readonly PendingWork[] }) {
  const { goOn: t, quotedPart } = useMessages(steppedMessages);
  const { cancel } = useMessages().app;
  const { uncommitted } = useMessages(pendingMessages);
  const translate = useTranslate();
  const replacesWork = useSession(({ view }) => isBegun(to, view.marks));

  const open = () => {
    closeQuestion();
    void act.openLab(to.id);
  };

  return (
    <Dialog title={t.title(quotedPart[to.kind](translate(to.title)))} close={closeQuestion} className={styles.dialog}>
      {replacesWork && <p>{t.replaces}</p>}
      {running.length > 0 && (
        <>
          <p>{t.running}</p>
          <ul>
            {running.map((work) => (
              <li key={JSON.stringify(work)}>
                {work.kind === 'job' ? <code>{`${work.machine}# ${work.command}`}</code> : uncommitted(work.machine)}
              </li>
            ))}
          </ul>
        </>
      )}
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={closeQuestion}>
          {cancel}
        </button>
        <button type="button" className={replacesWork ? 'button' : 'button primary'} onClick={() => void goOn(to)}>
          {replacesWork ? t.replace : t.confirm}
        </button>
        {replacesWork && (
          <button type="button" className="button primary" onClick={open}>
            {t.open}
          </button>
        )}
      </div>
    </Dialog>
  );
}
