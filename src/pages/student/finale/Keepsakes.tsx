import { useEffect, useState } from 'react';
import type { RunbookAnswer } from '../../../engine/protocol';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { keepsakeMessages } from './keepsake-messages';
import styles from './keepsakes.module.css';

/** What a finished lab leaves the student with: their own commands. */
export default function Keepsakes({ lab }: { lab: LabView }) {
  const t = useMessages(keepsakeMessages);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="quiet-button" title={t.runbookAbout} onClick={() => setOpen(true)}>
        {t.runbook}
      </button>
      {isOpen && (
        <Dialog title={t.runbook} close={() => setOpen(false)}>
          <Runbook name={`${lab.id.split('@')[0]}-runbook.txt`} />
        </Dialog>
      )}
    </>
  );
}

/** Undefined while the engine works on it, which ends when the component goes. */
function useRunbook(): RunbookAnswer | null | undefined {
  const [runbook, setRunbook] = useState<RunbookAnswer | null>();
  useEffect(() => {
    let isWanted = true;
    const fail = (error: unknown) => {
      if (!isWanted) return;
      setRunbook(null);
      showError(error);
    };
    engine().ask('lab.runbook', null).then(setRunbook, fail);
    return () => {
      isWanted = false;
      engine().ask('lab.cancelRunbook', null).catch(showError);
    };
  }, []);
  return runbook;
}

function Runbook({ name }: { name: string }) {
  const t = useMessages(keepsakeMessages);
  const { app } = useMessages();
  const [isCopied, setCopied] = useState(false);
  const runbook = useRunbook();
  if (runbook === null) return <p role="status">{t.empty}</p>;
  if (!runbook)
    return (
      <p role="status">
        <span className="spinner" /> {t.working}
      </p>
    );
  const { text, passes, survived } = runbook;
  const verdict = passes ? t.passes : t.incomplete;
  return (
    <>
      <p role="status">{survived ? t.survives(survived) : verdict}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <pre className={styles.text} tabIndex={0}>
        {text}
      </pre>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={() => void copyText(text).then(setCopied)}>
          {isCopied ? app.copied : app.copy}
        </button>
        <button type="button" className="button primary" onClick={() => download(name, text, 'text/plain')}>
          {t.download}
        </button>
      </div>
    </>
  );
}
