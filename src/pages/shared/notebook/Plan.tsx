import type { ExplicitExercise } from '../../../authoring/explicit/model';
import { type PlanItem, planOf } from '../../../authoring/explicit/plan';
import { useMessages } from '../../messages';
import { useNotebook, useNotebookHost } from './context';
import { notebookMessages } from './messages';
import shared from './notebook.module.css';
import styles from './Plan.module.css';
import { PlanParagraph } from './PlanParagraph';
import { needsConfirmation } from './plan-rows';
import { usePlanMarks } from './use-plan-marks';

const PLAN_ID = 'notebook-plan';

export const focusPlan = (): void => document.getElementById(PLAN_ID)?.focus();

/** A sentence that seems to ask for work has no row, so its paragraph bears its mark. */
const hasOpenSentence = (item: PlanItem, { steps }: ExplicitExercise) =>
  steps.some(({ line, reading }) => line >= item.line && line <= item.lastLine && reading.doubts.length > 0);

/** Sets what the text says beside what is done for it. Any guess may be wrong, so none is left out. */
export function Plan() {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const exercise = useNotebook((state) => state.exercise);
  const played = useNotebook((state) => state.played);
  const stage = useNotebook((state) => state.stage);
  const { gaps } = usePlanMarks();
  if (!exercise) return null;

  const isPending = needsConfirmation(exercise);
  const undecided = exercise.steps.find(({ reading }) => reading.doubts.includes('write'));
  const isPlayed = stage !== 'playing' && played === exercise.steps.length;
  const isReady = isPlayed && !undecided;

  const confirm = () => {
    session.correct({ kind: 'confirmPlan' });
    focusPlan();
  };

  return (
    <fieldset className={styles.plan} data-pending={isPending} aria-label={t.plan.title}>
      <p id={PLAN_ID} tabIndex={-1} className={styles.head}>
        <strong>{t.plan.title}</strong> · {isPending ? t.plan.question : t.plan.settled}
      </p>
      <p className={styles.advice}>{t.plan.advice}</p>
      <ol>
        {[...planOf(exercise.cells).entries()].map(([at, item]) => (
          <PlanParagraph key={at} item={item} isGap={gaps.includes(item.line) || hasOpenSentence(item, exercise)} />
        ))}
      </ol>
      {isPending && (
        <div className={`${shared.buttons} ${styles.end}`}>
          <button type="button" className="button primary" disabled={!isReady} onClick={confirm}>
            {t.plan.confirm}
          </button>
          {undecided
            ? t.plan.undecided(undecided.index + 1)
            : (stage === 'playing' || stage === 'stopped') && t.stages[stage]}
          {stage === 'stopped' && (
            <button type="button" className="button" onClick={() => session.resume()}>
              {t.resume}
            </button>
          )}
        </div>
      )}
    </fieldset>
  );
}
