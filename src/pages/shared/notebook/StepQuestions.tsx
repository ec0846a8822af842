import { type Correction, type Doubt, type ExerciseStep, WRITE_MODES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebookHost } from './context';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';
import { isPlayable, readAs } from './readings';
import type { FormKind } from './StepForm';
import { focusStep } from './StepLink';

interface Question {
  readonly text: string;
  /** Each answer corrects the step, or opens a form. */
  readonly answers: readonly (readonly [label: string, effect: Correction | FormKind])[];
}

/** Asks about a step that is left out, and about a file that exists. Other guesses are only marked beside their step. */
export function StepQuestions({ step, openForm }: { step: ExerciseStep; openForm: (kind: FormKind) => void }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();

  const questionOf = (doubt: Doubt): Question => {
    const confirm: Correction = { kind: 'confirm', doubt, steps: [step.index] };

    if (doubt === 'write')
      return {
        text: t.ask.write,
        answers: WRITE_MODES.map((write) => [t.writes[write], readAs(step, { write })]),
      };

    const { file } = step.reading;
    if (isPlayable(step))
      return {
        text: file ? t.ask.file(file) : t.ask.run,
        answers: [
          [file ? t.writeFile : t.yesRun, readAs(step, { action: 'run' })],
          [t.noShow, confirm],
        ],
      };

    if (step.form === 'sentence')
      return {
        text: t.ask.sentence,
        answers: [
          [t.yesAdd, 'after'],
          [t.no, confirm],
        ],
      };
    return {
      text: t.ask.block,
      answers: [
        [`${t.contents.file}…`, 'edit'],
        [t.contents.commands, readAs(step, { action: 'run' })],
        [t.noShow, confirm],
      ],
    };
  };

  const answer = (effect: Correction | FormKind) => {
    if (typeof effect === 'string') return openForm(effect);
    session.correct(effect);
    focusStep(step.index);
  };

  const { doubts, action } = step.reading;
  const asked = doubts.filter((doubt) => doubt === (action === 'show' ? 'run' : 'write'));
  return asked.map(questionOf).map(({ text, answers }) => (
    <div key={text} className={styles.question}>
      <p>{text}</p>
      {answers.map(([label, effect]) => (
        <button type="button" key={label} className="button" onClick={() => answer(effect)}>
          {label}
        </button>
      ))}
    </div>
  ));
}
