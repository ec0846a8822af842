import { getMessages } from '../../messages';
import { pendingEdits } from '../../shared/notebook/pending-edits';
import { needsConfirmation } from '../../shared/notebook/plan-rows';
import { failedSteps, hasFailedSetup, type NotebookState } from '../../shared/notebook/session';
import { showErrorNotice } from '../notices';
import { readEditedText, useDraftSession } from './draft-session';
import { exerciseMessages } from './messages';
import { unconfirmedNames } from './unconfirmed-names';

export type Obstacle = keyof typeof exerciseMessages.en.obstacles;

/** Why the lab can't be proved or handed out yet. */
export function obstacleOf(state: NotebookState): Obstacle | null {
  if (unconfirmedNames(state).length > 0) return 'names';
  if (hasFailedSetup(state)) return 'setup';
  if (needsConfirmation(state.exercise)) return 'plan';
  if (failedSteps(state).length > 0) return 'failure';
  if (state.stage === 'done') return null;
  return state.stage === 'stopped' ? 'stopped' : 'busy';
}

/** Call before a step's screen is left. False if it must stay, and the author is then told so. */
export function applyEdits(): boolean {
  const areApplied = [...pendingEdits].every((apply) => apply());
  if (!areApplied) showErrorNotice(getMessages(exerciseMessages).unapplied);
  return areApplied;
}

/** Every way of handing out asks this first. If the answer is no, the author is told what is left to do. */
export function requireReadyLab(): boolean {
  const { session } = useDraftSession.getState();
  if (!session) return true;
  if (!applyEdits()) return false;

  readEditedText(session);
  const obstacle = obstacleOf(session.state);
  if (obstacle) showErrorNotice(getMessages(exerciseMessages).obstacles[obstacle]);
  return obstacle === null;
}
