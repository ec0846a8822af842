import { useState } from 'react';
import { problemMessages } from '../../../../classroom/live/messages';
import { LIMITS, PERSONAL_CODE_LENGTH } from '../../../../classroom/live/protocol';
import { useMessages } from '../../../messages';
import { Dialog } from '../../../shared/ui/Dialog';
import { useName } from '../name';
import { InvitationOwner } from './InvitationOwner';
import { useLive } from './membership';
import { liveMessages } from './messages';
import { useApplication } from './use-application';

const focus = (input: HTMLInputElement | null) => input?.focus();

/** Nothing about the student is sent before they submit one of its forms. */
export function JoinDialog({ invitation }: { invitation: string }) {
  const words = useMessages(liveMessages);
  const joining = useApplication(invitation);
  const { state, application, apply } = joining;
  const [name, setName] = useState(useName.getState().name);
  const earlier = application?.name === name ? application : null;
  const asksForId = earlier && (state === 'needs-id' || earlier.studentId !== undefined);

  const submit = (event: { preventDefault(): void; currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    if (form.has('code')) apply({ code: String(form.get('code')) });
    else apply({ ...earlier, name, studentId: form.get('id')?.toString() });
  };

  const close = () => state === 'busy' || useLive.setState({ invitation: null });
  const isPersonal = invitation.replaceAll('-', '').length === PERSONAL_CODE_LENGTH;
  if (isPersonal)
    return (
      <Dialog title={words.joinTitle} className="class-dialog" close={close}>
        <div className="class-panel">
          <InvitationOwner code={invitation} />
          <p>{words.shared}</p>
          <button
            type="button"
            className="button primary"
            data-autofocus
            disabled={state === 'busy'}
            onClick={() => apply({ code: invitation })}
          >
            {words.join}
          </button>
          <Answer {...joining} />
          {state === 'credential' && <p>{words.askForInvitation}</p>}
        </div>
      </Dialog>
    );

  return (
    <Dialog title={words.joinTitle} className="class-dialog" close={close}>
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
              value={name}
              onChange={({ target }) => setName(target.value)}
            />
          </label>
          {asksForId && (
            <label>
              {words.studentId}
              <input name="id" required ref={focus} maxLength={LIMITS.nameLength} autoComplete="off" />
            </label>
          )}
          <button type="submit" className="button primary" disabled={state === 'busy'}>
            {words.join}
          </button>
        </form>
        {application && <Answer {...joining} />}
        <h2>{words.joinedBefore}</h2>
        <p>{words.returning}</p>
        <form onSubmit={submit}>
          <label>
            {words.code}
            <input name="code" required autoComplete="off" spellCheck={false} placeholder="XXXX-XXXX-XXXX-XXXX" />
          </label>
          <button type="submit" className="button" disabled={state === 'busy'}>
            {words.goOn}
          </button>
        </form>
        {!application && <Answer {...joining} />}
      </div>
    </Dialog>
  );
}

function Answer({ state, application, number, apply }: ReturnType<typeof useApplication>) {
  const words = useMessages(liveMessages);
  const problems = useMessages(problemMessages);
  if (state === null) return null;
  if (state === 'busy')
    return (
      <p role="status" className="status-wait">
        <span className="spinner" /> {words.joining}
      </p>
    );

  const isQuestion = ['waiting', 'needs-id', 'unlisted'].includes(state);
  return (
    <div role="alert" className={isQuestion ? 'class-shared join-question' : 'is-bad'}>
      <p>{problems[state]}</p>
      {state === 'waiting' && <b>{words.request(number)}</b>}
      {state === 'waiting' && application && !application.isNamesake && (
        <button type="button" className="button" onClick={() => apply({ ...application, isNamesake: true })}>
          {words.namesake}
        </button>
      )}
      {state === 'unlisted' && application && (
        <button type="button" className="button" onClick={() => apply({ ...application, isUnlisted: true })}>
          {words.joinAnyway}
        </button>
      )}
    </div>
  );
}
