import { entryOf } from '../../../kernel/records';
import type { Session } from '../state/session';

/** Whether it is settled which machine gets the keys. A new lab loads some time after its world, and only then names it. */
export function isRecipientKnown({ entering, start, view }: Session): boolean {
  const isLabLoading = view.labId !== null && !view.lab && view.unknownLab === null;
  return !entering && (start?.outcome === 'resumed' || !isLabLoading);
}

/** A lab that failed to load will never name its machine. Ask only outside an entry. */
export const hasLabFailed = (session: Session): boolean =>
  session.trouble?.kind === 'failure' && !isRecipientKnown(session);

/**
 * Whether a terminal that has just come into view may take the keys that were typed before any had the focus. The default
 * terminal can be in view for a moment before the dock has turned to a new lab's first machine.
 */
export function mayTakeKeptKeys(machine: string, { entering, start, view }: Session): boolean {
  if (entering) return false;
  if (start?.outcome === 'resumed' || view.labId === null) return true;
  if (!view.lab) return false;

  const [first = machine] = view.lab.machines;
  return first === machine || entryOf(view.machines, first)?.power !== 'running';
}
