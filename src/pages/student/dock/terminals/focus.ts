import { entryOf } from '../../../../kernel/records';
import { useSession } from '../../../shared/state/session';
import { keepKeysForCommand } from '../../../shared/terminals/kept-keys';
import { usedNumber } from '../../../shared/terminals/last-used';
import { existingTerminal, focusVisibleTerminal, terminalOf } from '../../../shared/terminals/pool';
import { type TerminalName, terminalKey } from '../../../shared/terminals/terminal-name';
import { usePanes } from './panes';
import { candidates } from './several';

/** A terminal is drawn some frames after it has come to the front. The one that it replaces must get no keys meanwhile. */

/** The terminal that was used last. */
export function activeTerminal(): TerminalName {
  const machine = useSession.getState().activeMachine;
  return { machine, number: usedNumber(machine) };
}

/** Gives the keyboard to the terminal that was used last if it is in front, and otherwise to one that can be seen. */
export function focusFrontTerminal(): void {
  const active = activeTerminal();
  const isInFront = usePanes.getState().front.some((name) => terminalKey(name) === terminalKey(active));
  const isAnyDrawn = [...document.querySelectorAll('.terminal-panel')].some((panel) => panel.checkVisibility());

  if (isInFront && isAnyDrawn) terminalOf(active.machine, active.number).focus();
  else focusVisibleTerminal();
}

/** Takes the keyboard from any other terminal, and keeps the keys until this one has it. */
export function leaveForTerminal({ machine, number }: TerminalName): void {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !focused.closest('.terminal-panel')) return;
  if (existingTerminal(machine, number)?.element.contains(focused)) return;

  focused.blur();
  // Without a shell to take them, they would wait for the next terminal.
  const isRunning = entryOf(useSession.getState().view.machines, machine)?.power === 'running';
  if (isRunning && candidates().includes(machine)) keepKeysForCommand();
}
