import { useState } from 'react';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { InlineCode } from '../ui/InlineCode';
import { useNotebook, useNotebookHost } from './context';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';
import { Output, WrittenOutput } from './Output';
import { Placeholders } from './Placeholders';
import { ReadingControls } from './ReadingControls';
import { lacksEdit } from './readings';
import { type FormKind, StepForm } from './StepForm';
import { focusStep, stepId } from './StepLink';
import { StepMenu } from './StepMenu';
import { StepQuestions } from './StepQuestions';
import { usePlanMarks } from './use-plan-marks';

export function Step({ step }: { step: ExerciseStep }) {
  const t = useMessages(notebookMessages);
  const { openTerminal } = useNotebookHost();
  const { index, text, input, reading, form } = step;
  const result = useNotebook(({ results }) => results[index]);
  const isCurrent = useNotebook(({ played }) => index < played);
  const marks = usePlanMarks().steps[index] ?? [];
  const [openForm, setOpenForm] = useState<FormKind | null>(null);

  const state = (isCurrent && result?.state) || 'waiting';
  const asks =
    marks.length > 0 || reading.doubts.includes('write') || (form === 'sentence' && reading.doubts.length > 0);
  const repair = lacksEdit(step, result) ? 'change' : 'edit';
  const closeForm = () => {
    setOpenForm(null);
    focusStep(index);
  };

  return (
    <fieldset
      id={stepId(index)}
      tabIndex={-1}
      className={styles.step}
      aria-label={t.step(index + 1)}
      data-step={state}
      data-asks={asks}
    >
      <div className={styles.content}>
        <p className={styles.caption}>
          {index + 1} · {t.states[state]}
          {reading.user && ` · ${t.user}: ${reading.orRoot ? t.orRoot(reading.user) : reading.user}`}
          {reading.isTask && ` · ${t.task}`}
          {reading.isHidden && ` · ${t.hidden}`}
          {reading.file && <code> · {reading.file}</code>}
        </p>
        {form === 'sentence' ? (
          <q>
            <InlineCode text={text} />
          </q>
        ) : (
          <pre>{text}</pre>
        )}
        {input.length > 0 && <pre className={styles.input}>{input.map((line) => `↳ ${line}`).join('\n')}</pre>}
        {result && <Output result={result} />}
        <WrittenOutput step={step} />
        {result?.state === 'failed' && (
          <div className={styles.buttons}>
            <button type="button" className="button" onClick={() => openTerminal(index)}>
              {t.openTerminal}
            </button>
            <button type="button" className="button" onClick={() => setOpenForm(repair)}>
              {t.forms[repair]}
            </button>
            <button type="button" className="button" onClick={() => setOpenForm('before')}>
              {t.forms.before}
            </button>
          </div>
        )}
        {(reading.action === 'show' || result?.state === 'failed') && <Placeholders step={step} />}
      </div>
      <div className={styles.margin}>{form !== 'sentence' && <ReadingControls step={step} />}</div>
      <StepMenu step={step} openForm={setOpenForm} />
      {openForm ? (
        <StepForm key={`${openForm} ${text}`} kind={openForm} step={step} close={closeForm} />
      ) : (
        <StepQuestions step={step} openForm={setOpenForm} />
      )}
    </fieldset>
  );
}
