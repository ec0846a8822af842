import { useMemo } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import { Notes } from '../../shared/notebook/Notes';
import shared from '../../shared/notebook/notebook.module.css';
import { failedSteps } from '../../shared/notebook/session';
import { useCurrentLab } from '../../shared/notebook/use-current-lab';
import { updateFiles, useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { buildAgain, useDraftSession } from './draft-session';
import { setListed } from './grading';
import { overriddenFiles } from './hand-edits';
import { exerciseMessages } from './messages';

/** What the build found beyond single steps. */
export function Remarks() {
  const t = useMessages(exerciseMessages);
  const { replace } = useMessages(studioMessages);
  const { session } = useNotebookHost();
  const lab = useCurrentLab();
  const hasFailure = useNotebook((state) => failedSteps(state).length > 0);
  const intended = useNotebook(({ exercise }) => exercise?.settings.broken) ?? [];
  const files = useDraft((draft) => draft.files);
  const isBuiltDifferently = useDraftSession((draft) => draft.isBuiltDifferently);
  const overridden = useMemo(() => (lab ? overriddenFiles(lab.files, files) : []), [lab, files]);

  // After a failed step, most remarks only describe its consequences.
  if (!lab || hasFailure) return null;

  const discard = (name: string) => {
    if (confirm(replace(name))) updateFiles({ [name]: entryOf(lab.files, name) ?? null });
  };

  return (
    <>
      <Notes notes={lab.problems} source={lab.files[EXERCISE_FILE]} areErrors />
      {[...new Set([...lab.broken, ...intended])].map((name) => (
        <p key={name}>
          <label>
            <input
              type="checkbox"
              checked={intended.includes(name)}
              onChange={({ target }) => setListed(session, 'broken', name, target.checked)}
            />{' '}
            {t.meantToFail(name)}
          </label>
        </p>
      ))}
      {isBuiltDifferently && (
        <p className={shared.note}>
          {t.builtDifferently}
          <button type="button" className="button" onClick={buildAgain}>
            {t.buildAgain}
          </button>
        </p>
      )}
      {overridden.map((name) => (
        <p key={name} className={shared.doubt}>
          {t.overridden(name)}
          <button type="button" className="button" onClick={() => discard(name)}>
            {t.discardEdits}
          </button>
        </p>
      ))}
      {lab.notes.length > 0 && (
        <details>
          <summary>{t.notes(lab.notes.length)}</summary>
          <Notes notes={lab.notes} source={lab.files[EXERCISE_FILE]} />
        </details>
      )}
    </>
  );
}
