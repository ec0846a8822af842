import { useEffect, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { showWorkspace } from '../pages';
import { isImported, useImportState } from './import-state';
import { labMessages } from './messages';
import { reportStoppedLab, stopLab, watchEngine } from './watchdog';
import './lab.css';

/** Opens labs that are dropped on the page. Returns whether files are being dragged over it. */
function useDrop(): boolean {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    const on = (type: 'dragover' | 'dragleave' | 'drop', handle: (event: DragEvent, transfer: DataTransfer) => void) =>
      window.addEventListener(
        type,
        (event) => {
          if (!event.dataTransfer?.types.includes('Files')) return;
          event.preventDefault();
          handle(event, event.dataTransfer);
        },
        { signal: listening.signal, capture: true },
      );
    on('dragover', () => setOver(true));
    on('dragleave', ({ relatedTarget }) => setOver(relatedTarget !== null));
    on('drop', (_, { items }) => {
      setOver(false);
      showWorkspace();
      const entries = [...items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile());
      import('./import-lab').then(({ openDropped }) => openDropped(entries), showError);
    });
    return () => listening.abort();
  }, []);
  return isOver;
}

/** Handles imported labs: accepts drops, restores stored labs and reports problems. */
export function ImportedLabs() {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const isOver = useDrop();
  const { isOpening, problems, stall } = useImportState();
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
  useEffect(() => {
    engine()
      .ask('lab.recall', null)
      .then(() => useImportState.setState({ lastLookup: unknown }), showError);
  }, [unknown]);

  const close = () => useImportState.setState({ problems: [], stall: null });
  if (isOver) return <p className="lab-overlay">{t.drop}</p>;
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
  if (isOpening)
    return (
      <p className="lab-overlay" role="status">
        <span>
          {t.opening}
          <progress value={setupProgress} aria-label={t.opening} />
        </span>
      </p>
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
