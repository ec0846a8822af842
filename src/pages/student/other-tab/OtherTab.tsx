import { useEffect, useState } from 'react';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useTab } from '../../shared/state/saving';
import { sessionActions, useSession } from '../../shared/state/session';
import { takeKeptKeys } from '../../shared/terminals/kept-keys';
import { Dialog } from '../../shared/ui/Dialog';
import { otherTabMessages } from './messages';
import styles from './other-tab.module.css';

/** When "Work here" reloaded this tab. The answer counts for that reload only. */
const CHOSEN_KEY = 'quorate.work-here';
const RELOAD_MS_MAX = 60_000;

const wasChosenBeforeReload = () => Date.now() - Number(sessionStorage.getItem(CHOSEN_KEY)) < RELOAD_MS_MAX;

/** Asks before this tab takes the work from another. A reader is asked only on doing something that needs the machines. */
export default function OtherTab({ isReading }: { isReading: boolean }) {
  const t = useMessages(otherTabMessages);
  const tab = useTab();
  const needsMachines = useSession(({ preparing }) => preparing);
  const [isChosen, setChosen] = useState(() => tab === 'waiting' && wasChosenBeforeReload());

  useEffect(() => {
    sessionStorage.removeItem(CHOSEN_KEY);
    // Keys that were pressed while the page loaded must not run in the other tab's work.
    takeKeptKeys();
    if (isChosen) engine().ask('tab.takeOver', null).catch(showError);
  }, [isChosen]);

  function workHere(): void {
    if (tab === 'waiting') {
      setChosen(true);
      return;
    }

    sessionStorage.setItem(CHOSEN_KEY, String(Date.now()));
    location.reload();
  }

  const mayRead = isReading && !isChosen;
  if (mayRead && !needsMachines)
    return (
      <aside className={styles.note} aria-label={t.title}>
        {t.title}
        <button type="button" className="button" onClick={workHere}>
          {t.workHere}
        </button>
      </aside>
    );

  return (
    <Dialog title={t.title} close={mayRead ? sessionActions.postponePreparing : undefined}>
      {/* It has the focus, so that a command typed unawares doesn't press the button. */}
      <p role="status" tabIndex={-1} data-autofocus className={styles.text}>
        {isChosen ? t.waiting : t.text}
      </p>
      <div className="dialog-buttons">
        <button type="button" className="button primary" disabled={isChosen} onClick={workHere}>
          {t.workHere}
        </button>
      </div>
    </Dialog>
  );
}
