import { entryOf } from '../../../kernel/records';
import type { Session } from '../state/session';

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
