import { placeIn } from '../shared/manual/address';
import { act } from '../shared/state/actions';
import { useSession } from '../shared/state/session';
import { prove } from './checks';
import { useDraft } from './drafts/draft';
import { saveZip } from './drafts/saving';
import { requireReadyLab } from './exercise/readiness';
import { showPanel } from './layout';
import { showErrorNotice } from './notices';

export function startProof(): void {
  if (!requireReadyLab()) return;

  showPanel('proof');
  void prove();
}

/** The studio's shortcuts. The student page's would take Ctrl+K and Ctrl+Shift+Z away from the editor. */
export function handleShortcut(event: KeyboardEvent): void {
  const isCovered = document.querySelector('dialog[open]') !== null || placeIn(location.hash) !== null;
  const action = event.isComposing || isCovered ? null : actionOf(event);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  action();
}

function actionOf({ code, altKey, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): (() => unknown) | null {
  const inTerminal = target instanceof Element && target.closest('.xterm') !== null;
  if (!ctrlKey && !metaKey) {
    // Only in terminals: some keyboard layouts type brackets with Alt and a digit.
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
  // The steps prove and save in their last step, and their lines are removed in the list.
  if (useDraft.getState().view === 'steps') return null;
  if (inTerminal) return code === 'KeyZ' && shiftKey ? act.undo : null;
  if (code === 'KeyS') return () => saveZip().catch(showErrorNotice);
  return code === 'Enter' ? startProof : null;
}
