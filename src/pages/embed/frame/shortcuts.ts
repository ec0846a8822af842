import { act } from '../../shared/state/actions';
import { tellParent } from './parent';

/** The keys that the frame's controls mention. */
export function installShortcuts(): void {
  addEventListener('keydown', (event) => {
    const action = actionOf(event);
    if (!action) return;

    event.preventDefault();
    action();
  });
}

function actionOf({ ctrlKey, altKey, code }: KeyboardEvent): (() => void) | null {
  if (ctrlKey && code === 'F6') return leaveTerminal;
  if (altKey && !ctrlKey && code === 'KeyP') return act.togglePause;
  if (altKey && !ctrlKey && code === 'Period') return act.step;
  return null;
}

/** The element takes the focus back into its page. In a plain iframe it stays on the bar. */
function leaveTerminal(): void {
  document.querySelector<HTMLElement>('.embed-bar button')?.focus();
  tellParent({ kind: 'leave' });
}
