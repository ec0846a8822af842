import { useState } from 'react';
import { problemMessages } from '../../../../classroom/live/messages';
import { ClassError, type ClassProblem, LIMITS } from '../../../../classroom/live/protocol';
import { useMessages } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { Dialog } from '../../../shared/ui/Dialog';
import { useName } from '../name';
import { enterClass } from './joining';
import { serverFor, useLive } from './membership';
import { liveMessages } from './messages';

/** Nothing is sent before the student submits one of its forms. */
export function JoinDialog({ invitation }: { invitation: string }) {
  const words = useMessages(liveMessages);
  const problems = useMessages(problemMessages);
  const [state, setState] = useState<ClassProblem | 'busy' | null>(null);
  const submit = async (event: { preventDefault(): void; currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    setState('busy');
    try {
      const student = form.has('code')
        ? await serverFor({ code: String(form.get('code')) }).member()
        : await serverFor({ code: invitation }).join(String(form.get('name')));
      await enterClass(student, invitation);
    } catch (error) {
      setState(error instanceof ClassError ? error.problem : null);
      if (!(error instanceof ClassError)) showError(error);
    }
  };
  return (
    <Dialog
      title={words.joinTitle}
      className="class-dialog"
      close={() => state === 'busy' || useLive.setState({ invitation: null })}
    >
      <div className="class-panel">
        <p>{words.shared}</p>
        <form onSubmit={submit}>
          <label>
            {words.name}
            <input
              name="name"
              required
              data-autofocus
              maxLength={LIMITS.nameLength}
              autoComplete="name"
              defaultValue={useName.getState().name}
            />
          </label>
          <button type="submit" className="button primary" disabled={state === 'busy'}>
            {words.join}
          </button>
        </form>
        <h2>{words.joinedBefore}</h2>
        <form onSubmit={submit}>
          <label>
            {words.code}
            <input name="code" required autoComplete="off" spellCheck={false} placeholder="XXXX-XXXX-XXXX-XXXX" />
          </label>
          <button type="submit" className="button" disabled={state === 'busy'}>
            {words.goOn}
          </button>
        </form>
        <small>{words.whereCode}</small>
        {state === 'busy' && (
          <p role="status" className="status-wait">
            <span className="spinner" /> {words.joining}
          </p>
        )}
        {state !== null && state !== 'busy' && (
          <p role="alert" className="is-bad">
            {problems[state]}
          </p>
        )}
      </div>
    </Dialog>
  );
}
