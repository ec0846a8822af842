import type { LineMark } from '../../../authoring/build/line-marks';
import { useMessages } from '../../messages';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';

export interface StepLine {
  readonly text: string;
  readonly mark?: LineMark;
}

/** The lines of a file or a session, each with its own mark. */
export function StepLines({ lines }: { lines: readonly StepLine[] }) {
  const t = useMessages(notebookMessages);

  return [...lines.entries()].map(([at, { text, mark }]) => (
    <span key={at}>
      {at > 0 && '\n'}
      {text}
      {mark && (
        <mark className={styles.lineMark} data-mark={mark}>
          {mark === 'unchecked' ? t.notChecked : t.notTried}
        </mark>
      )}
    </span>
  ));
}
