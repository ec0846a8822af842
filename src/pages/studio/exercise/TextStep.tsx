import { useEffect, useRef } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { updateFiles, useDraft } from '../drafts/draft';
import { saveExercise } from '../drafts/saving';
import { useStepMessages } from '../scenario/use-step-messages';
import { readEditedText } from './draft-session';
import styles from './exercise.module.css';
import { exerciseMessages } from './messages';
import { Sheet } from './Sheet';

/** The whole exercise as Markdown. It is saved as it is typed, and read when the author is done. */
export function TextStep() {
  const t = useMessages(exerciseMessages);
  const { whatStudentsRead } = useStepMessages();
  const { session } = useNotebookHost();
  const text = useDraft(({ files }) => files[EXERCISE_FILE] ?? '');
  const settings = useNotebook(({ exercise }) => exercise?.settings);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => field.current?.focus(), []);

  const read = () => {
    readEditedText(session);
    // An import that was stopped has the same text.
    if (session.state.stage === 'stopped') session.resume();
  };

  const hideCommands = (isHidden: boolean) => {
    readEditedText(session);
    session.correct({ kind: 'settings', settings: { tasks: isHidden || undefined } });
  };

  const tools = settings && (
    <>
      <label>
        <input
          type="checkbox"
          checked={settings.tasks === true}
          onChange={({ target }) => hideCommands(target.checked)}
        />{' '}
        {t.asTasks}
      </label>
      <button type="button" className="button" onClick={saveExercise}>
        {t.saveText}
      </button>
    </>
  );

  return (
    <Sheet title={settings ? whatStudentsRead : t.paste} tools={tools}>
      <p className="soft">{settings ? t.editNote : t.pasteNote}</p>
      <form className={styles.text} action={read}>
        <label htmlFor="exercise-text">{t.text}</label>
        <textarea
          id="exercise-text"
          ref={field}
          required
          spellCheck={false}
          value={text}
          onChange={({ target }) => updateFiles({ [EXERCISE_FILE]: target.value })}
        />
        <div className={shared.buttons}>
          <button type="submit" className="button primary">
            {settings ? t.apply : t.import}
          </button>
        </div>
      </form>
    </Sheet>
  );
}
