import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { isStageFull, toggleFullStage } from '../dock/full-stage';
import { machineNames } from '../dock/machine-order';
import { cycleTerminals } from '../dock/terminals/actions';
import { commandForKey } from '../dock/terminals/commands';
import { focusColumn } from '../lab/scrolling';
import { usePage } from '../pages';
import { toggleDetails } from '../topology/stage-level';

export interface ShortcutHandlers {
  openPalette(): void;
  openKeys(): void;
}

const inField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('input, textarea, select, [contenteditable]') !== null;

const inTerminal = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.closest('.terminal-host') !== null;

/**
 * Installs the page's keyboard shortcuts and returns a function that removes them. All other keys reach the terminal.
 */
export function installShortcuts(handlers: ShortcutHandlers): () => void {
  const listener = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    const action = actionOf(event, handlers);
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    action();
  };
  window.addEventListener('keydown', listener, { capture: true });
  return () => window.removeEventListener('keydown', listener, { capture: true });
}

function actionOf(event: KeyboardEvent, handlers: ShortcutHandlers): (() => void) | null {
  const { code, target } = event;
  if (document.querySelector('dialog[open]')) return null;
  const isSearchKey = code === 'KeyK' && (event.ctrlKey || event.metaKey) && !event.altKey;
  // In a terminal, Ctrl+K belongs to readline.
  if (isSearchKey && (event.shiftKey || event.metaKey || !inTerminal(target))) return handlers.openPalette;
  // The other keys act on the workspace, and must not change it unseen. A chapter's terminal is in sight.
  if (usePage.getState().page !== null && !(inTerminal(target) && event.ctrlKey)) return null;
  if (event.ctrlKey && !event.altKey) {
    if (code === 'KeyZ' && event.shiftKey) return act.undo;
    if (code === 'KeyY' && event.shiftKey) return act.redo;
    if (code === 'F6') return leaveTerminal;
  }
  if (event.altKey && !event.ctrlKey && !event.metaKey) {
    const digit = /^Digit(\d)$/.exec(code)?.[1];
    const machine = digit === undefined ? undefined : machineNames(useSession.getState().view)[Number(digit)];
    if (machine) return () => cycleTerminals(machine);
    // In a text field, Option+Shift and an arrow select text on a Mac.
    const command = inTerminal(target) || !inField(target) ? commandForKey(event) : undefined;
    if (command) return command;
    if (code === 'KeyP') return act.togglePause;
    if (code === 'Period' && !inTerminal(target)) return act.step;
    if (code === 'KeyM') return toggleFullStage;
    if (code === 'KeyI') return toggleDetails;
    if (code === 'KeyW') return act.explainNext;
    if (code === 'KeyL') return focusColumn;
    if (code === 'KeyG') return focusTopology;
  }
  // Esc first closes a menu or the details of a selection.
  if (code === 'Escape' && isStageFull() && !document.querySelector('[role=menu], .why')) return toggleFullStage;
  if (event.key === '?' && !inField(target)) return handlers.openKeys;
  return null;
}

/** Tab doesn't lead there from the lab, because a terminal lies between them. */
function focusTopology(): void {
  document.querySelector<HTMLElement>('.topology-panel .details-switch')?.focus();
}

/** The shell uses Tab for completion, so keyboard users need another way out of a terminal. */
function leaveTerminal(): void {
  document.querySelector<HTMLElement>('.top-bar button:not(:disabled), .article-pane-close')?.focus();
}
