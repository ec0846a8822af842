import { entryOf } from '../../../kernel/records';
import type { LabFiles } from '../../../lab/format/files';
import { useMessages } from '../../messages';
import { updateFiles, useDraft } from '../drafts/draft';
import { scenarioMessages } from './messages';
import styles from './ScenarioView.module.css';
import { editedFiles } from './written-files';

/** Says which files the steps no longer write, and offers to give them back. */
export function HandEdits({ written }: { written: LabFiles }) {
  const t = useMessages(scenarioMessages);
  const files = useDraft((draft) => draft.files);
  const edited = editedFiles(written, files);
  if (edited.length === 0) return null;

  const names = edited.join(', ');
  const discard = () =>
    confirm(t.confirmDiscard(names)) &&
    updateFiles(Object.fromEntries(edited.map((name) => [name, entryOf(written, name) ?? null])));

  return (
    <p className={styles.handEdits} role="status">
      {t.edited(names)}
      <button type="button" className="button" onClick={discard}>
        {t.discard}
      </button>
    </p>
  );
}
