import { useState } from 'react';
import { useMessages } from '../messages';
import { useSettings } from '../shared/state/settings';
import { Dialog } from '../shared/ui/Dialog';
import { useRecords } from './gradebook/records';
import { storedLabs } from './gradebook/tables';
import { classMessages } from './messages';
import { clearAll, reopenLab, useClass } from './state';

/** The labs whose results this browser keeps. */
export function SavedResults() {
  const { app } = useMessages();
  const words = useMessages(classMessages).saved;
  const language = useSettings((settings) => settings.language);
  const open = useClass(({ lab }) => lab?.id);
  const { records, saving } = useRecords();
  const [isConfirming, setConfirming] = useState(false);
  if (records.size === 0) return null;
  const labs = storedLabs([...records.values()]).sort((a, b) =>
    a.lab.title[language].localeCompare(b.lab.title[language], language),
  );
  const close = () => setConfirming(false);
  const confirm = () => {
    close();
    clearAll();
  };
  return (
    <section className="class-saved" aria-label={words.title} data-saving={saving}>
      {labs.map(({ lab, rows }) => (
        <button
          key={lab.id}
          type="button"
          className="button"
          aria-current={lab.id === open}
          onClick={() => void reopenLab(lab)}
        >
          {lab.title[language]} ({rows})
        </button>
      ))}
      <small>{saving !== 'failed' && words.about}</small>
      <button type="button" className="button" onClick={() => setConfirming(true)}>
        {words.deleteAll}
      </button>
      {isConfirming && (
        <Dialog title={words.deleteAll} close={close}>
          <p>{words.deleteAllText}</p>
          <div className="dialog-buttons">
            <button type="button" className="button" data-autofocus onClick={close}>
              {app.cancel}
            </button>
            <button type="button" className="button primary" onClick={confirm}>
              {words.deleteAll}
            </button>
          </div>
        </Dialog>
      )}
    </section>
  );
}
