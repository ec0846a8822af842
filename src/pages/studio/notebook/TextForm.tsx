import { useEffect, useRef } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import shared from '../../shared/notebook/notebook.module.css';
import { updateFiles, useDraft } from '../drafts/draft';
import { openEditedText, showsStoredText } from './draft-session';
import { exerciseMessages } from './messages';
import styles from './NotebookView.module.css';

/** The whole exercise as Markdown. It is saved as it is typed, and read when the author is done. */
export function TextForm() {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const text = useDraft(({ files }) => files[EXERCISE_FILE] ?? '');
  const isRead = useNotebook(({ exercise }) => exercise !== null);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => field.current?.focus(), []);

  const read = () => {
    if (!isRead || !showsStoredText(session.state)) openEditedText(session);
    useDraft.setState({ view: 'notebook' });
  };

  return (
    <form className={styles.textForm} action={read}>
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
          {isRead ? t.apply : t.import}
        </button>
      </div>
    </form>
  );
}
