import { useMessages } from '../../messages';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';

interface Props {
  readonly lines: readonly string[];
  /** The places of the lines that no goal needs. */
  readonly unchecked: readonly number[];
}

/** The lines of a file or a session, each with its own mark. */
export function StepLines({ lines, unchecked }: Props) {
  const t = useMessages(notebookMessages);

  return [...lines.entries()].map(([at, line]) => (
    <span key={at}>
      {at > 0 && '\n'}
      {line}
      {unchecked.includes(at) && <mark className={styles.unchecked}>{t.notChecked}</mark>}
    </span>
  ));
}
