import { getMessages } from '../../messages';
import { focusPlan } from '../../shared/notebook/Plan';
import { needsConfirmation } from '../../shared/notebook/plan-rows';
import { focusStep } from '../../shared/notebook/StepLink';
import { failedSteps, type NotebookSession, type NotebookState } from '../../shared/notebook/session';
import { showErrorNotice, showNotice } from '../notices';
import { showNotebook, showsStoredText, useDraftSession } from './draft-session';
import { exerciseMessages } from './messages';
import { unconfirmedNames } from './unconfirmed-names';

interface Obstacle {
  readonly kind: keyof typeof exerciseMessages.en.obstacles;
  readonly step?: number;
}

/** Why the lab can't be proved or handed out yet. */
export function obstacleOf(state: NotebookState): Obstacle | null {
  if (unconfirmedNames(state).length > 0) return { kind: 'names' };
  if (needsConfirmation(state.exercise)) return { kind: 'plan' };

  const [failed] = failedSteps(state);
  if (failed) return { kind: 'failure', step: failed.index };
  if (state.stage === 'done') return null;
  return { kind: state.stage === 'stopped' ? 'stopped' : 'busy' };
}

function explain(session: NotebookSession, { kind, step }: Obstacle): void {
  const show = kind === 'busy' ? showNotice : showErrorNotice;
  show(getMessages(exerciseMessages).obstacles[kind]);
  requestAnimationFrame(() => {
    if (step !== undefined) focusStep(step);
    else if (kind === 'plan') focusPlan();
    else document.querySelector<HTMLElement>('[data-question]')?.focus();
  });

  const stop = session.store.subscribe((state) => {
    if (obstacleOf(state)?.kind === kind) return;
    stop();
    showNotice('');
  });
}

/** Every way of handing out asks this first. If the answer is no, the author is shown what is left to do. */
export function requireReadyLab(): boolean {
  const { session } = useDraftSession.getState();
  if (!session) return true;

  if (!showsStoredText(session.state) || obstacleOf(session.state)) showNotebook();
  const obstacle = obstacleOf(session.state);
  if (obstacle) explain(session, obstacle);
  return obstacle === null;
}

/** The same, but waits for a build that is under way. */
export async function awaitReadyLab(): Promise<boolean> {
  if (requireReadyLab()) return true;

  const { session } = useDraftSession.getState();
  if (!session || obstacleOf(session.state)?.kind !== 'busy') return false;

  await new Promise<void>((resolve) => {
    const stop = session.store.subscribe((state) => {
      if (obstacleOf(state)?.kind === 'busy') return;
      stop();
      resolve();
    });
  });
  return session === useDraftSession.getState().session && requireReadyLab();
}
