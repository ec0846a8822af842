import type { PublicView } from '../../../engine/views/view';
import { onActivityEnd } from '../../shared/state/activity';
import { afterPaint } from '../../shared/state/after-paint';
import { FIRST_TERMINAL } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import { selectTab } from './extra-tabs';
import { terminalTabId } from './layouts';
import { useDock } from './presets';

const firstMachineOf = ({ lab, machines }: PublicView): string | undefined =>
  lab?.machines[0] ??
  (Object.hasOwn(machines, FIRST_TERMINAL.machine) ? FIRST_TERMINAL.machine : Object.keys(machines)[0]);

/** Opens each new activity on its own first machine. The focus follows only if a terminal had it. */
export function startOnFirstMachine(): void {
  let isDue = false;
  onActivityEnd(() => {
    isDue = true;
  });
  useSession.subscribe(({ entering, view }) => {
    if (!isDue || entering) return;
    isDue = false;
    const machine = firstMachineOf(view);
    if (machine === undefined) return;
    const focused = document.activeElement;
    const left = focused?.closest<HTMLElement>('.terminal-panel')?.dataset.machine;
    const movesFocus = left !== undefined && left !== machine;
    if (movesFocus && focused instanceof HTMLElement) focused.blur();
    const show = () => {
      selectTab(useDock.getState().model, terminalTabId(machine));
      if (movesFocus) terminalOf(machine).focus();
    };
    useSession.setState({ activeMachine: machine });
    // A machine that the last activity didn't have gets its tab when the dock renders.
    if (useDock.getState().model.getNodeById(terminalTabId(machine))) show();
    else afterPaint(show);
  });
}
