import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { exerciseMessages } from './messages';
import { unconfirmedNames } from './unconfirmed-names';

/** The text may name a machine in words that the import didn't understand, so a made-up name is a question. */
export function NamesQuestion() {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const names = useNotebook((state) => unconfirmedNames(state).join(', '));
  if (names === '') return null;

  const keep = () => session.correct({ kind: 'settings', settings: { invented: undefined } });

  return (
    <fieldset className={shared.doubt} aria-label={t.namesQuestion}>
      <strong>{t.namesQuestion}</strong>
      <p>{t.invented(names)}</p>
      <div className={shared.buttons}>
        <button type="button" className="button" onClick={keep}>
          {t.keepNames}
        </button>
      </div>
    </fieldset>
  );
}
