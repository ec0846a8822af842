import { useState } from 'react';
import type { RunbookAnswer } from '../../../engine/protocol';
import type { LabView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { download } from '../../shared/files/download';
import { act, showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { keepsakeMessages } from './keepsake-messages';
import styles from './keepsakes.module.css';

/** What a finished lab leaves the student with: the failure that their work survived, and their own commands. */
export default function Keepsakes({ lab }: { lab: LabView }) {
  const t = useMessages(keepsakeMessages);
  const translate = useTranslate();
  // The longest outage has the most to watch.
  const [survived] = lab.exam?.passed
    ? (lab.exam.downtimes ?? []).toSorted((a, b) => b.downtime.ms - a.downtime.ms)
    : [];
  const [runbook, setRunbook] = useState<RunbookAnswer | null | 'closed' | 'working'>('closed');
  const make = () => {
    setRunbook('working');
    const finish = (answer: typeof runbook) => setRunbook((state) => (state === 'working' ? answer : state));
    engine()
      .ask('lab.runbook', null)
      .then(finish, (error: unknown) => {
        finish('closed');
        showError(error);
      });
  };
  return (
    <div className={styles.keepsakes}>
      {survived && (
        <button type="button" onClick={() => act.watchTrial(survived.id)}>
          <b>{t.replay}</b> <span>{translate(survived.title)}</span>
        </button>
      )}
      <button type="button" onClick={make}>
        <b>{t.runbook}</b> <span>{t.runbookAbout}</span>
      </button>
      {runbook !== 'closed' && (
        <Dialog title={t.runbook} close={() => setRunbook('closed')}>
          {runbook === 'working' ? (
            <p role="status">
              <span className="spinner" /> {t.working}
            </p>
          ) : runbook ? (
            <Runbook runbook={runbook} name={`${lab.id.split('@')[0]}-runbook.txt`} />
          ) : (
            <p>{t.empty}</p>
          )}
        </Dialog>
      )}
    </div>
  );
}

function Runbook({ runbook: { text, passes }, name }: { runbook: RunbookAnswer; name: string }) {
  const t = useMessages(keepsakeMessages);
  const { app } = useMessages();
  const [isCopied, setCopied] = useState(false);
  return (
    <>
      <p role="status">{passes ? t.passes : t.incomplete}</p>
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
