import type { StepResult } from '../../../authoring/build/run';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebookHost } from './context';
import { notebookMessages } from './messages';
import styles from './Plan.module.css';

const UNFOLDED_LINES = 6;

/** What a step printed. Machines that printed the same are shown together. */
export function Output({ result: { outputs, error, state, unwritten = [] } }: { result: StepResult }) {
  const t = useMessages(notebookMessages);
  const failure = state === 'failed' ? error : undefined;
  const failedOn =
    outputs.length > 1 && outputs.flatMap(({ machine, status }) => (status === 0 ? [] : machine)).join(', ');
  const texts = new Set(outputs.map(({ text }) => text).filter((text) => text.trim() && text.trim() !== failure));

  return (
    <>
      {[...texts].map((text) => {
        const machines = outputs.flatMap((output) => (output.text === text ? output.machine : []));
        const lines = text.trimEnd().split('\n').length;
        return (
          <details key={machines.join()} className={styles.output} open={lines <= UNFOLDED_LINES}>
            <summary>{t.output(machines.join(', '), lines)}</summary>
            <pre>{text.trimEnd()}</pre>
          </details>
        );
      })}
      {failure && (
        <pre className={styles.error}>
          {failedOn && `${failedOn}: `}
          {failure}
        </pre>
      )}
      {unwritten.length > 0 && <pre className={styles.error}>{[t.unwritten, ...unwritten].join('\n')}</pre>}
    </>
  );
}

/** The lines of the text that were read as a command's output. */
export function WrittenOutput({ step: { index, output } }: { step: ExerciseStep }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const lines = [...output.entries()].filter(([, line]) => line.trim() !== '');
  if (lines.length === 0) return null;

  return (
    <details className={styles.output} open={lines.length <= UNFOLDED_LINES}>
      <summary>{t.writtenOutput}</summary>
      {lines.map(([at, line]) => (
        <div key={at} className={styles.writtenLine}>
          <pre>{line}</pre>
          <button
            type="button"
            className="quiet-button"
            aria-label={`${t.isCommand}: ${line}`}
            onClick={() => session.correct({ kind: 'isCommand', step: index, at })}
          >
            {t.isCommand}
          </button>
        </div>
      ))}
    </details>
  );
}
