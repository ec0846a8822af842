import { useSession } from '../state/session';
import { terminalOf } from './pool';
import { screens } from './screens';

/** Wipes the open lab's terminals and their saved screens, which show the commands of the learner before. */
export function clearScreens(): void {
  const { machines, lab } = useSession.getState().view;
  for (const machine of Object.keys(machines)) {
    screens.save(machine, '');
    if (lab) screens.save(machine, '', lab.id);
    const { xterm } = terminalOf(machine);
    // After whatever is still being written.
    xterm.write('', () => xterm.clear());
  }
}
