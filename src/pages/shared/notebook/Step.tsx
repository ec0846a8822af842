import { useState } from 'react';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from './context';
import { notebookMessages } from './messages';
import shared from './notebook.module.css';
import { Output, WrittenOutput } from './Output';
import { Placeholders } from './Placeholders';
import styles from './Plan.module.css';
import { isPlayable, lacksEdit } from './readings';
import { type FormKind, StepForm } from './StepForm';
import { focusStep, stepId } from './StepLink';
import { StepMenu } from './StepMenu';

/** A command or a file's text, with what it printed and the ways to correct it. */
export function Step({ step }: { step: ExerciseStep }) {
  const t = useMessages(notebookMessages);
  const { openTerminal } = useNotebookHost();
  const { index, text, comments, input, reading } = step;
  const result = useNotebook(({ results }) => results[index]);
  const isCurrent = useNotebook(({ played }) => index < played);
  const undone = useNotebook(({ exercise }) => (exercise?.settings.unconfirmed ? result?.undoes : undefined));
  const [form, openForm] = useState<FormKind>();

  const state = (isCurrent && result?.state) || 'waiting';
  const hasFailed = result?.state === 'failed';
  const needsEdit = lacksEdit(step, result);

  const closeForm = () => {
    openForm(undefined);
    focusStep(index);
  };
  const button = (label: string, run: () => void) => (
    <button type="button" className="button" onClick={run}>
      {label}
    </button>
  );

  return (
    <fieldset id={stepId(index)} tabIndex={-1} className={styles.step} aria-label={t.step(index + 1)} data-step={state}>
      <div className={styles.caption}>
        <p>
          {index + 1} · {t.states[state]}
          {reading.user && ` · ${t.user}: ${reading.orRoot ? t.orRoot(reading.user) : reading.user}`}
          {reading.isTask && ` · ${t.task}`}
          {reading.isHidden && ` · ${t.hidden}`}
          {reading.file && <code> · {reading.file}</code>}
        </p>
        <StepMenu step={step} openForm={openForm} />
      </div>
      <pre>{[...comments, text, ...input.map((line) => `↳ ${line}`)].join('\n')}</pre>
      {undone !== undefined && <p className={styles.undoes}>{t.plan.undoes(undone + 1)}</p>}
      {result && <Output result={result} />}
      <WrittenOutput step={step} />
      <div className={shared.buttons}>
        {hasFailed && button(t.openTerminal, () => openTerminal(index))}
        {hasFailed && !needsEdit && button(t.forms.edit, () => openForm('edit'))}
        {needsEdit && button(t.forms.change, () => openForm('change'))}
        {hasFailed && button(t.forms.before, () => openForm('before'))}
        {!isPlayable(step) && button(`${t.contents.file}…`, () => openForm('edit'))}
      </div>
      {(reading.action === 'show' || hasFailed) && <Placeholders step={step} />}
      {form && <StepForm key={`${form} ${text}`} kind={form} step={step} close={closeForm} />}
    </fieldset>
  );
}
