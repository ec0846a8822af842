import { lazy, Suspense, useEffect, useState } from 'react';
import { showError } from '../../shared/state/actions';

const DropHint = lazy(() => import('./DropHint'));

const terminalAt = ({ target }: Event) =>
  target instanceof Element ? target.closest<HTMLElement>('.terminal-panel, .copy-terminal') : null;

/** Accepts files anywhere on the page. */
export function DropTarget() {
  // The terminal that files are dragged over, or else the body.
  const [over, setOver] = useState<HTMLElement | null>(null);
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
    on('dragover', (event) => setOver(terminalAt(event) ?? document.body));
    on('dragleave', ({ relatedTarget }) => relatedTarget ?? setOver(null));
    on('drop', (event, { items, files }) => {
      setOver(null);
      // The browser empties the transfer when this handler returns.
      const entries = [...items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile());
      const drop = { entries, files: [...files], machine: terminalAt(event)?.dataset.machine };
      import('./open-drop').then(({ openDrop }) => openDrop(drop)).catch(showError);
    });
    return () => listening.abort();
  }, []);
  return <Suspense>{over && <DropHint over={over} />}</Suspense>;
}
