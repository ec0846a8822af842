import { act } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { stopSeveral, useSeveral } from './several';

/** Asks which machines to type on, or ends the question or the typing. */
export function toggleSeveral(): void {
  const { terminals, isChoosing } = useSeveral.getState();
  const { activeMachine, view } = useSession.getState();
  if (terminals.length > 0 || isChoosing) {
    stopSeveral();
    act.showTerminal(activeMachine);
  } else if (!view.playback?.isDebugging) {
    act.showTerminal(activeMachine);
    // After that terminal has taken the focus, which the question then takes from it.
    requestAnimationFrame(() => useSeveral.setState({ isChoosing: true }));
  }
}
