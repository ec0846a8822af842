import type { PublicView } from '../../../../engine/view';
import { shownRefusals } from '../subjects/shown-refusals';

/** Whether the last command went wrong without an error. What a fault has led to is the headline's to tell. */
export function warnsOfCommand({ lastCommand, account, refusals }: PublicView): boolean {
  if (!lastCommand || lastCommand.line === account?.fault?.facts.line) return false;

  const { hasChanged, meantFor, effects } = lastCommand;
  // A refusal explains the attempt that met it, but not why a repair hasn't lifted it.
  if (shownRefusals(refusals, 'overview').length > 0 && !hasChanged) return false;

  return (hasChanged && meantFor.length > 0) || effects[0]?.isWarning === true;
}
