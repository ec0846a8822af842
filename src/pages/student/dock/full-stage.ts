import { afterPaint } from '../../shared/state/after-paint';
import { focusVisibleTerminal } from '../../shared/terminals/pool';
import { toggleMaximized, useChoices } from './layout';
import { TOPOLOGY } from './tabs';

export const isStageFull = (): boolean => useChoices.getState().maximized === TOPOLOGY;

/** Gives the topology the whole workspace, or returns it to its column. */
export function toggleFullStage(): void {
  toggleMaximized(TOPOLOGY);
  // Keys must not go to a terminal that is out of sight.
  afterPaint(() =>
    isStageFull() ? document.querySelector<HTMLElement>('.full-stage-toggle')?.focus() : focusVisibleTerminal(),
  );
}
