import type { LabState } from '../persistence/world-store';
import { isUntouched } from '../replay/input-log';

/** Every command or fault that changes something is a step, also once undone. A new start or tool set is one too, but isn't work. */
export const hasChanges = ({ undo, redo = [] }: Pick<LabState, 'undo' | 'redo'>): boolean =>
  redo.length > 0 || undo.some(({ label }) => label !== 'reset');

/** Whether nothing was typed or changed in a cluster, so that nobody would miss it. */
export const isEmpty = ({ moment, ...steps }: LabState): boolean =>
  moment !== undefined && isUntouched(moment.branch, moment.entries) && !hasChanges(steps);
