import { useRef, useState } from 'react';
import { type ExerciseStep, type Reading, WRITE_MODES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { Choice } from './Choice';
import { useNotebook, useNotebookHost } from './context';
import { MachineChoice } from './MachineChoice';
import { notebookMessages } from './messages';
import { WrittenOutput } from './Output';
import styles from './Plan.module.css';
import type { Row } from './plan-rows';
import { actionsFor, isPlayable, lacksEdit } from './readings';
import { type FormKind, StepForm } from './StepForm';
import { StepLink } from './StepLink';
import { usePlanMarks } from './use-plan-marks';

const PREVIEW_LINES = 3;

/** Some steps with one reading, each part of which changes with one click. */
export function PlanRow({ steps }: { steps: Row }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const results = useNotebook((state) => state.results);
  const allMarks = usePlanMarks().steps;
  const [isSplit, setSplit] = useState(false);
  const [form, setForm] = useState<{ kind: FormKind; step: ExerciseStep }>();
  const row = useRef<HTMLDivElement>(null);

  const [first, ...others] = steps;
  const own = isSplit ? [first] : steps;
  const { action, machines, node, file, write, doubts } = first.reading;
  const isRun = action !== 'show';
  const isLeftOut = !isRun && doubts.length > 0;
  const marks = own.flatMap(({ index }) => allMarks[index] ?? []);
  const isUndecided = doubts.includes('write');
  const outputs = results[first.index]?.outputs ?? [];
  const found = node && outputs.length > 0 ? outputs.map(({ machine }) => machine) : machines;
  const onlyLooks = own.every(({ index, reading }) => results[index]?.state === 'looked' && !reading.doubts.length);
  const editor = own.find((step) => lacksEdit(step, results[step.index]));

  const change = (reading: Partial<Reading>) =>
    session.correct({ kind: 'reading', steps: own.map(({ index }) => index), reading });
  const split = () => {
    setSplit(true);
    row.current?.focus();
  };
  const closeForm = () => {
    setForm(undefined);
    row.current?.focus();
  };

  return (
    <>
      <div ref={row} tabIndex={-1} className={styles.row} data-doubted={marks.length > 0}>
        <div>
          {own.map((step) => (
            <PlanStep key={step.index} step={step} />
          ))}
        </div>
        <div className={styles.reading}>
          <Choice
            label={t.reading}
            values={actionsFor(first)}
            names={file ? { ...t.actions, run: t.writeFile } : t.actions}
            chosen={action}
            choose={(chosen) => change({ action: chosen })}
          />
          {isRun && <MachineChoice chosen={found} choose={(chosen) => change({ machines: chosen })} />}
          {isRun && node && <p>{t.nodes[node]}</p>}
          {marks.includes('machines') && <p className={styles.reason}>{t.guessedMachine}</p>}
          {marks.includes('run') && <p className={styles.reason}>{t.guessedRun}</p>}
          {marks.includes('optional') && <p className={styles.reason}>{t.plan.optional}</p>}
          {onlyLooks && <p>{t.plan.onlyLooks}</p>}
          {own.length > 1 && (
            <button type="button" className="quiet-button" onClick={split}>
              {t.plan.split}
            </button>
          )}
          {!isPlayable(first) && (
            <button type="button" className="quiet-button" onClick={() => setForm({ kind: 'edit', step: first })}>
              {t.contents.file}…
            </button>
          )}
          {editor && (
            <button type="button" className="button" onClick={() => setForm({ kind: 'change', step: editor })}>
              {t.forms.change}
            </button>
          )}
        </div>
        {file && (isRun ? write || isUndecided : isLeftOut) && (
          <div className={styles.writing} data-undecided={isUndecided}>
            {isUndecided && <p>{t.ask.write}</p>}
            <Choice
              label={t.writing}
              values={WRITE_MODES}
              names={t.writes}
              chosen={isUndecided || isLeftOut ? undefined : write}
              choose={(chosen) => change({ write: chosen, ...(isLeftOut && { action: 'run' }) })}
            />
          </div>
        )}
        {form && <StepForm {...form} close={closeForm} />}
      </div>
      {isSplit && others.map((step) => <PlanRow key={step.index} steps={[step]} />)}
    </>
  );
}

function PlanStep({ step }: { step: ExerciseStep }) {
  const t = useMessages(notebookMessages);
  const error = useNotebook(({ results }) => results[step.index]?.error);
  const undone = useNotebook(({ results, exercise }) =>
    exercise?.settings.unconfirmed ? results[step.index]?.undoes : undefined,
  );
  const { file, user, orRoot, doubts } = step.reading;

  // A command's first line is in its link.
  const lines = [...step.text.split('\n'), ...step.input].slice(file ? 0 : 1);
  const preview = lines.length > PREVIEW_LINES + 1 ? [...lines.slice(0, PREVIEW_LINES), '…'] : lines;

  return (
    <div className={styles.command} data-failed={error !== undefined}>
      {step.comments.length > 0 && <p>{step.comments.join(' ')}</p>}
      <StepLink step={step} />
      {preview.length > 0 && <pre>{preview.join('\n')}</pre>}
      {user && <p>{`${t.user}: ${orRoot ? t.orRoot(user) : user}`}</p>}
      {undone !== undefined && <p className={styles.undoes}>{t.plan.undoes(undone + 1)}</p>}
      {error && <p>{`${t.states.failed}: ${error}`}</p>}
      {doubts.includes('run') && <WrittenOutput step={step} />}
    </div>
  );
}
