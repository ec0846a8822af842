import { type FormEvent, useId } from 'react';
import { useMessages } from '../../messages';
import { incidentMessages } from './messages';
import { openFiles, useIncident } from './session';

const FILE_NAME = 'pasted.txt';

export function PasteBox() {
  const t = useMessages(incidentMessages).paste;
  const text = useIncident((session) => session.pasted);
  const id = useId();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void openFiles([{ path: FILE_NAME, file: new File([text], FILE_NAME) }]);
  };
  return (
    <form className="incident-paste" onSubmit={submit}>
      <label htmlFor={id}>{t.label}</label>
      {/* Some browsers send text to a server to check its spelling, and this may hold passwords. */}
      <textarea
        id={id}
        rows={7}
        wrap="off"
        spellCheck={false}
        autoComplete="off"
        placeholder={t.hint}
        value={text}
        onChange={({ target }) => useIncident.setState({ pasted: target.value })}
      />
      <button type="submit" className="button primary" disabled={text.trim() === ''}>
        {t.submit}
      </button>
    </form>
  );
}
