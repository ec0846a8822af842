import { useMessages, useTranslate } from '../../messages';
import { useNotebook, useNotebookHost } from './context';
import { notebookMessages } from './messages';
import { Notes } from './Notes';
import styles from './notebook.module.css';
import { focusPlan } from './Plan';
import { needsConfirmation } from './plan-rows';
import { StepLink } from './StepLink';
import { failedSteps, hasFailedSetup } from './session';

/** What is running, what failed, and what the author is still asked. */
export function Status() {
  const t = useMessages(notebookMessages);
  const translate = useTranslate();
  const { session, showSteps = focusPlan } = useNotebookHost();
  const state = useNotebook((all) => all);
  const { stage, progress, exercise, problems, earlierTexts } = state;

  const failed = failedSteps(state);
  const isBusy = stage === 'playing' || stage === 'building';
  const ofSteps = failed.length > 0 ? t.failures(failed.length) : t.noFailure;
  const outcome = hasFailedSetup(state) ? t.setupFailure : ofSteps;

  return (
    <section aria-label={t.steps}>
      <header>
        <h2>{t.steps}</h2>
        {earlierTexts.length > 0 && (
          <button type="button" className="quiet-button" onClick={() => session.undo()}>
            {t.undo}
          </button>
        )}
        {stage !== 'done' && (
          <button type="button" className="quiet-button" onClick={() => (isBusy ? session.stop() : session.resume())}>
            {isBusy ? t.stop : t.resume}
          </button>
        )}
      </header>
      <p role="status" data-stage={stage}>
        {stage === 'done' ? outcome : t.stages[stage]}
      </p>
      <p className={styles.progress}>
        {isBusy && <span className="spinner" />}
        {isBusy && progress && translate(progress)}
      </p>
      <div role="alert">
        <Notes notes={problems} areErrors />
      </div>
      {failed[0] && (
        <div className={styles.failure}>
          <p>{t.firstFailure}</p>
          <StepLink step={failed[0]} />
        </div>
      )}
      {needsConfirmation(exercise) && (
        <button type="button" className="button" onClick={showSteps}>
          {t.plan.review}
        </button>
      )}
    </section>
  );
}
