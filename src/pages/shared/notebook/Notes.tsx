import { useMemo } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { readExplicit } from '../../../authoring/explicit/read';
import type { Problem } from '../../../lab/format/problem';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../ui/InlineCode';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';
import { StepLink } from './StepLink';

interface Props {
  readonly notes: readonly Problem[];
  /** The Markdown whose lines they refer to. */
  readonly source?: string;
  readonly areErrors?: boolean;
}

/** The importer's remarks, each with the step or line that it is about. */
export function Notes({ notes, source, areErrors }: Props) {
  const t = useMessages(notebookMessages);
  const translate = useTranslate();
  const steps = useMemo(() => (source ? readExplicit(source).steps : []), [source]);

  return [...notes.entries()].map(([at, { file, line, message, cure }]) => {
    const hasLine = file === EXERCISE_FILE && line > 1;
    const step = hasLine && steps.find((each) => each.line === line || each.wordsLine === line);
    return (
      <div key={at} className={areErrors ? styles.failure : styles.note}>
        {step ? <StepLink step={step} /> : hasLine && `${t.line(line)}: `}
        <InlineCode text={`${translate(message)} → ${translate(cure)}`} />
      </div>
    );
  });
}
