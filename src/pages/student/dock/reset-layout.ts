import { resetSizes, useChoices } from './layout';
import { isSplit, joinPanes } from './terminals/panes';

export const isRearranged = (): boolean => Object.keys(useChoices.getState().sizes).length > 0 || isSplit();

/** Puts the dividers back, and the terminals into one row of tabs. No terminal is closed. */
export function resetLayout(): void {
  resetSizes();
  joinPanes();
}
