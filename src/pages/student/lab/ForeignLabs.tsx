import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useMessages, useTranslate } from '../../messages';
import { report } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { Dialog } from '../../shared/ui/Dialog';
import { isImported, useArrival } from './arrival';
import { labMessages } from './messages';
import { stopLab, tellOfStop, watchEngine } from './watchdog';
import './lab.css';

/** Opens what is dropped on the page; gives whether files are held over it. */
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
      const entries = [...items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile());
      import('./foreign').then(({ openDropped }) => openDropped(entries), report);
    });
    return () => listening.abort();
  }, []);
  return isOver;
}

/** What the page does for labs that aren't built in: takes drops, finds those that were kept, and says what went wrong. */
export function ForeignLabs() {
  // The bar mounts it, but its dialogs are no part of the bar.
  return createPortal(<Arrivals />, document.body);
}

function Arrivals() {
  const words = useMessages(labMessages);
  const translate = useTranslate();
  const isOver = useDrop();
  const { isOpening, problems, stall } = useArrival();
  const unknown = useSession(({ view }) => view.unknownLab);
  const isWatched = useSession(
    ({ view, preparing }) =>
      isOpening ||
      isImported(view.lab?.id ?? view.unknownLab) ||
      (preparing && view.labs.some(({ id }) => isImported(id))),
  );

  useEffect(tellOfStop, []);
  useEffect(() => (isWatched ? watchEngine() : undefined), [isWatched]);
  // Again for a world of an unknown lab: another tab may have been given that.
  useEffect(() => {
    engine()
      .ask('lab.recall', null)
      .then(() => useArrival.setState({ sought: unknown }), report);
  }, [unknown]);

  const close = () => useArrival.setState({ problems: [], stall: null });
  if (isOver) return <p className="lab-veil">{words.drop}</p>;
  if (stall === 'stopped')
    return (
      <Dialog title={words.stopped} close={close}>
        <p>{words.stoppedText}</p>
      </Dialog>
    );
  if (stall === 'busy') {
    return (
      <Dialog title={words.busy} close={close}>
        <p>{words.busyText}</p>
        <div className="dialog-buttons">
          <button type="button" className="button" data-autofocus onClick={close}>
            {words.wait}
          </button>
          <button type="button" className="button primary" onClick={stopLab}>
            {words.stop}
          </button>
        </div>
      </Dialog>
    );
  }
  // The terminals are still those of the work before, and mustn't invite anybody to begin there.
  if (isOpening)
    return (
      <p className="lab-veil" role="status">
        {words.opening}
      </p>
    );
  if (problems.length === 0) return null;
  return (
    <Dialog title={words.refused} close={close}>
      <p>{words.unchanged}</p>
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
