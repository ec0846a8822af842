import { type ReactNode, useState } from 'react';
import { randomId } from '../../../classroom/live/joining';
import { problemMessages } from '../../../classroom/live/messages';
import { ClassError } from '../../../classroom/live/protocol';
import type { ExamAction } from '../../../classroom/sittings/changes';
import { fingerprint } from '../../../engine/replay/fingerprint';
import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { server } from '../live/connection';
import { refreshOverview } from './overview';

interface Props {
  readonly lab: string;
  readonly label: string;
  /** The student's name, if the change concerns one. */
  readonly name?: string;
  readonly submitLabel?: string;
  readonly isPrimary?: boolean;
  /** A text says what is wrong with the fields. */
  readonly action: (fields: FormData) => ExamAction | string;
  readonly children: ReactNode;
}

/** Explains a change to an exam, asks for its values, and sends it. */
export function ChangeButton(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={props.isPrimary ? 'button primary' : 'button'} onClick={() => setOpen(true)}>
        {props.label}
      </button>
      {isOpen && <ChangeDialog {...props} close={() => setOpen(false)} />}
    </>
  );
}

function ChangeDialog({
  lab,
  label,
  name,
  submitLabel = label,
  action: actionOf,
  children,
  close,
}: Props & { close: () => void }) {
  const { app } = useMessages();
  const problems = useMessages(problemMessages);
  const [dialogId] = useState(randomId);
  const [isSending, setSending] = useState(false);
  const [failure, setFailure] = useState('');

  async function send(fields: FormData): Promise<void> {
    const action = actionOf(fields);
    if (typeof action === 'string') return setFailure(action);

    setSending(true);
    try {
      // Pressing again after a lost answer must not give the time twice.
      await server.changeExam({ id: fingerprint(JSON.stringify([dialogId, action])), lab, action });
      close();
      await refreshOverview();
    } catch (error) {
      if (!(error instanceof ClassError)) throw error;
      setFailure(problems[(error as ClassError).problem]);
    } finally {
      setSending(false);
    }
  }

  return (
    <Dialog title={name ? `${label}: ${name}` : label} close={close}>
      <form
        className="exam-form"
        onSubmit={(event) => {
          event.preventDefault();
          void send(new FormData(event.currentTarget));
        }}
      >
        {children}
        {failure && (
          <p role="alert" className="is-warn">
            {failure}
          </p>
        )}
        <div className="dialog-buttons">
          <button type="button" className="button" onClick={close}>
            {app.cancel}
          </button>
          <button type="submit" className="button primary" disabled={isSending}>
            {submitLabel}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
