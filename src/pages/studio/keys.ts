import { act } from '../shared/state/actions';
import { useSession } from '../shared/state/session';
import { prove } from './checks';
import { canSaveFolder, saveFolder, saveZip } from './drafts/saving';
import { bringForward } from './layout';
import { complain } from './notices';

export function startProof(): void {
  bringForward('proof');
  void prove();
}

/** The studio's keys. Those of the student's page would take Ctrl+K and Ctrl+Shift+Z from the editor. */
export function hearKeys(event: KeyboardEvent): void {
  const action = event.isComposing || document.querySelector('dialog[open]') ? null : actionOf(event);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  action();
}

function actionOf({ code, altKey, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): (() => unknown) | null {
  const inTerminal = target instanceof Element && target.closest('.xterm') !== null;
  if (!ctrlKey && !metaKey) {
    // Elsewhere some keyboards type brackets so.
    const machine =
      altKey && inTerminal && Object.keys(useSession.getState().view.machines)[Number(code.replace('Digit', ''))];
    return machine ? () => act.showTerminal(machine) : null;
  }
  if (altKey) return null;
  if (code === 'F6')
    return () =>
      inTerminal
        ? document.querySelector<HTMLElement>('.terminals button:enabled')?.focus()
        : act.showTerminal(useSession.getState().activeMachine);
  if (inTerminal) return code === 'KeyZ' && shiftKey ? act.undo : null;
  if (code === 'KeyS') return () => (canSaveFolder ? saveFolder() : saveZip()).catch(complain);
  return code === 'Enter' ? startProof : null;
}
