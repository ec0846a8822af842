import { getMessages } from '../../messages';
import { isCarriedOn, isNewWorld, redoneStep, undoneStep } from '../state/entry';
import { useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { stepName } from '../state/step-name';

const STEP_LENGTH_MAX = 120;

/** What a terminal says below the text of its last shell. */
export interface SessionNotes {
  /** Null unless its world was replaced. */
  readonly replaced: string | null;
  readonly returned: string;
  readonly reloaded: string;
}

function replacementNote(isInLab: boolean): string {
  const t = getMessages().terminal;
  if (isCarriedOn()) return t.carriedOn;

  const step = undoneStep() ?? redoneStep();
  if (step === null) return isNewWorld() ? t.prepared : isInLab ? t.replaced : t.clusterReplaced;
  // A command may hold line ends and escape sequences, which must not reach the screen.
  const line = step.replace(/\p{Cc}+/gu, ' ');
  const note = redoneStep() === null ? t.undone : t.redone;
  const name = stepName(step, t, useSettings.getState().language);
  return note(name ?? (line.length > STEP_LENGTH_MAX ? `${line.slice(0, STEP_LENGTH_MAX)}…` : line));
}

/** No session starts on a machine that isn't running. */
export function sessionNotes(isReplaced: boolean, isRunning: boolean): SessionNotes {
  const t = getMessages().terminal;
  const isInLab = useSession.getState().view.labId !== null;
  const complete = (note: string) => (isRunning ? `${note} ${t.newSession}` : note);

  return {
    replaced: isReplaced ? complete(replacementNote(isInLab)) : null,
    returned: complete(isInLab ? t.returned : t.clusterReturned),
    reloaded: complete(t.reloaded),
  };
}
