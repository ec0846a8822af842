import { useState } from 'react';
import { problemMessages } from '../../../classroom/live/messages';
import { ClassError } from '../../../classroom/live/protocol';
import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { storedEntries } from '../gradebook/entry-store';
import { useRecords } from '../gradebook/records';
import { accessMessages } from './access-messages';
import { server } from './connection';

/** Replaces links that the wrong people have seen. */
export function NewLinks() {
  const words = useMessages(accessMessages);
  const [isOpen, setOpen] = useState(false);

  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {words.newLinks}
      </button>
      {isOpen && <NewLinksDialog close={() => setOpen(false)} />}
    </>
  );
}

function NewLinksDialog({ close }: { close: () => void }) {
  const words = useMessages(accessMessages);
  const problems = useMessages(problemMessages);
  const { app } = useMessages();
  const [includesInstructor, setIncludesInstructor] = useState(false);
  const [failure, setFailure] = useState('');
  // With a new secret, this browser reads its gradebook afresh from the server.
  const hasUnsent = useRecords(({ records }) => storedEntries(records).some(({ isOnServer }) => !isOnServer));

  async function renew(): Promise<void> {
    try {
      const { secret } = await server.renewLinks({ includesInstructor });
      if (!includesInstructor) return close();

      history.replaceState(null, '', `#secret=${secret}&new`);
      location.reload();
    } catch (error) {
      if (!(error instanceof ClassError)) throw error;
      setFailure(problems[(error as ClassError).problem]);
    }
  }

  return (
    <Dialog title={words.newLinks} className="new-links" close={close}>
      <p>{words.aboutNewLinks}</p>
      <label>
        <input
          type="checkbox"
          checked={includesInstructor}
          onChange={({ target }) => setIncludesInstructor(target.checked)}
        />{' '}
        {words.includeOwn}
      </label>
      {includesInstructor && <p>{words.aboutOwn}</p>}
      {failure && (
        <p role="alert" className="is-warn">
          {failure}
        </p>
      )}
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={close}>
          {app.cancel}
        </button>
        <button type="button" className="button primary" disabled={includesInstructor && hasUnsent} onClick={renew}>
          {words.replace}
        </button>
      </div>
    </Dialog>
  );
}
