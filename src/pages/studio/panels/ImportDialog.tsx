import { useRef } from 'react';
import type { Problem } from '../../../lab/format/problem';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { closeImport, type ExerciseImport, openImport, runImport } from '../drafts/exercise';
import { importDraft } from '../drafts/sources';
import { studioMessages } from '../messages';
import styles from './ImportDialog.module.css';

/** Takes an exercise's text, and shows what became of it. The author corrects the text here and tries again. */
export function ImportDialog({ exercise, pictures, isRunning, result }: ExerciseImport) {
  const { exercise: t, cancel } = useMessages(studioMessages);
  const translate = useTranslate();
  const field = useRef<HTMLTextAreaElement>(null);
  const { files, world, renamed = [], problems = [], notes = [] } = result ?? {};

  const select = (line: number) => {
    const lines = field.current?.value.split('\n') ?? [];
    const from = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
    field.current?.setSelectionRange(from, from + (lines[line - 1]?.length ?? 0));
    field.current?.focus();
  };
  const row = (problem: Problem) => (
    <li key={`${problem.line} ${problem.message.en}`}>
      <button type="button" className="quiet-button" onClick={() => select(problem.line)}>
        {t.line(problem.line)}
      </button>{' '}
      <span className={problems.includes(problem) ? 'is-bad' : 'is-warn'}>{translate(problem.message)}</span>{' '}
      <span className="soft">→ {translate(problem.cure)}</span>
    </li>
  );
  const open = () => {
    closeImport();
    void importDraft({ ...pictures, ...files });
  };

  return (
    <Dialog title={t.title} close={closeImport} className={styles.wide}>
      <p className="soft">{t.note}</p>
      <textarea
        ref={field}
        data-autofocus
        className={`field ${styles.text}`}
        aria-label={t.text}
        spellCheck={false}
        value={exercise.text}
        onChange={({ target }) => openImport({ ...exercise, text: target.value }, pictures)}
      />
      <div className={styles.report} role="status">
        {isRunning && <progress aria-label={t.running} />} {isRunning && t.running}
        {world && (
          <p>
            {t.startsIn(world)} {problems.length === 0 && t.allWorked}
          </p>
        )}
        {renamed.length > 0 && <p>{t.renamed(renamed.map(([from, to]) => `${from} → ${to}`).join(', '))}</p>}
        {problems.length + notes.length > 0 && <ul className="rows">{[...problems, ...notes].map(row)}</ul>}
      </div>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={closeImport}>
          {cancel}
        </button>
        <button
          type="button"
          className="button primary"
          disabled={isRunning || exercise.text.trim() === '' || (result && !files)}
          onClick={files ? open : () => runImport(exercise, pictures)}
        >
          {files ? t.open : t.run}
        </button>
      </div>
    </Dialog>
  );
}
