import { useEffect } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useIsPastFirstScreen } from '../../shared/state/first-screen';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { isImported, useImportState } from './import-state';
import { labMessages } from './messages';
import { reportStoppedLab, stopLab, watchEngine } from './watchdog';
import './lab-column.css';

/** Handles imported labs: restores stored labs and reports problems. */
export function ImportedLabs() {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const { isOpening, ticket, problems, stall } = useImportState();
  const unknown = useSession(({ view }) => view.unknownLab);
  const setupProgress = useSession((session) => session.setupProgress);
  const isWatched = useSession(
    ({ view, preparing }) =>
      isOpening ||
      isImported(view.lab?.id ?? view.unknownLab) ||
      (preparing && view.labs.some(({ id }) => isImported(id))),
  );

  useEffect(reportStoppedLab, []);
  useEffect(() => (isWatched ? watchEngine() : undefined), [isWatched]);
  // Reload the stored labs when the world names an unknown one: another tab may have imported it.
  const isPastFirstScreen = useIsPastFirstScreen();
  useEffect(() => {
    if (unknown === null && !isPastFirstScreen) return;
    engine()
      .ask('lab.recall', null)
      .then(() => useImportState.setState({ lastLookup: unknown }), showError);
  }, [unknown, isPastFirstScreen]);

  const close = () => useImportState.setState({ problems: [], stall: null });
  if (stall === 'stopped')
    return (
      <Dialog title={t.stopped} close={close}>
        <p>{t.stoppedText}</p>
      </Dialog>
    );
  if (stall === 'busy') {
    return (
      <Dialog title={t.busy} close={close}>
        <p>{t.busyText}</p>
        <div className="dialog-buttons">
          <button type="button" className="button" data-autofocus onClick={close}>
            {t.wait}
          </button>
          <button type="button" className="button primary" onClick={stopLab}>
            {t.stop}
          </button>
        </div>
      </Dialog>
    );
  }
  // Cover the page while loading, because the terminals still belong to the previous lab.
  if (isOpening || ticket)
    return (
      <div className="lab-overlay" data-ticket={ticket !== undefined}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
        <section className="early-ticket" hidden={!ticket} tabIndex={0} aria-label={t.text}>
          {ticket}
        </section>
        <span role="status">
          {t.opening}
          <progress value={setupProgress} aria-label={t.opening} />
        </span>
      </div>
    );
  if (problems.length === 0) return null;
  return (
    <Dialog title={t.refused} close={close}>
      <p>{t.unchanged}</p>
      <ul className="lab-problems">
        {problems.slice(0, 5).map(({ file, line, message, cure }) => (
          <li key={`${file} ${line} ${message.en}`}>
            <code>{line > 1 ? `${file}:${line}` : file}</code> {translate(message)}
            <p className="goal-reason">→ {translate(cure)}</p>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
