import { DockLocation } from 'flexlayout-react';
import { getMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { editorTexts } from '../../../shared/state/saving';
import { useSession } from '../../../shared/state/session';
import { markUsed, usedNumber } from '../../../shared/terminals/last-used';
import { existingTerminal } from '../../../shared/terminals/pool';
import { type TerminalName, terminalKey } from '../../../shared/terminals/terminal-name';
import { showPanel, toggleMaximized, useChoices } from '../layout';
import { TERMINALS } from '../tabs';
import { leaveForTerminal } from './focus';
import { useKeptTerminals } from './kept';
import { terminalsMessages } from './messages';
import { addTerminal, terminalsOn } from './open';
import { mainPane, maximizePane, nameOf, paneOf, panesOf, selectTerminal } from './pane-model';
import { moveTerminal, usePanes } from './panes';
import { isAmongSeveral } from './several';

/** What the user can do with a terminal. */

const model = () => usePanes.getState().model;

/** Brings the machine's terminal that was used last into sight. A copy that is being debugged has only the first. */
export function revealMachine(machine: string): void {
  if (useSession.getState().view.playback?.isDebugging) markUsed({ machine, number: 1 });
  const name = { machine, number: usedNumber(machine) };
  leaveForTerminal(name);
  showPanel(TERMINALS);
  // One of several is in sight already, and its tab would only cover another terminal.
  if (!isAmongSeveral(name)) selectTerminal(model(), name);
}

/** Brings a terminal into sight and gives it the focus. */
export function goToTerminal(name: TerminalName): void {
  markUsed(name);
  act.showTerminal(name.machine);
}

/** Goes to a machine's terminal, and from there to its next one. */
export function cycleTerminals(machine: string): void {
  const names = terminalsOn(machine);
  const at = names.findIndex(({ number }) => number === usedNumber(machine));
  const isThere = existingTerminal(machine)?.element.contains(document.activeElement);
  goToTerminal(names[(at + (isThere ? 1 : 0)) % names.length] ?? { machine, number: 1 });
}

function openAt(beside: TerminalName, where: DockLocation): void {
  const name = addTerminal(beside.machine);
  const pane = paneOf(model(), beside);
  if (pane && (where !== DockLocation.CENTER || pane !== paneOf(model(), name))) moveTerminal(name, pane, where);
  goToTerminal(name);
}

export const openBeside = (name: TerminalName): void => openAt(name, DockLocation.CENTER);

export const openBelow = (name: TerminalName): void => openAt(name, DockLocation.BOTTOM);

export const sharesPane = (name: TerminalName): boolean => (paneOf(model(), name)?.getChildren().length ?? 0) > 1;

function splitOff(name: TerminalName, where: DockLocation): void {
  const pane = paneOf(model(), name);
  if (pane) moveTerminal(name, pane, where);
  goToTerminal(name);
}

export const moveBelow = (name: TerminalName): void => splitOff(name, DockLocation.BOTTOM);

export const moveRight = (name: TerminalName): void => splitOff(name, DockLocation.RIGHT);

export const isSplitOff = (name: TerminalName): boolean =>
  panesOf(model()).length > 1 && paneOf(model(), name) !== mainPane(model());

export function moveBack(name: TerminalName): void {
  const pane = mainPane(model());
  if (pane) moveTerminal(name, pane, DockLocation.CENTER);
  goToTerminal(name);
}

/** Ends its shell, as closing a terminal's window does. A machine's first terminal can't be closed. */
export function closeTerminal(name: TerminalName): void {
  const terminal = existingTerminal(name.machine, name.number);
  const mayHaveEditor = terminal?.xterm.buffer.active.type === 'alternate' && editorTexts();
  if (mayHaveEditor && !confirm(getMessages(terminalsMessages).closeEditor)) return;

  const pane = paneOf(model(), name);
  useKeptTerminals.setState(({ added }) => ({
    added: added.filter((other) => terminalKey(other) !== terminalKey(name)),
  }));

  const next = (panesOf(model()).find((other) => other === pane) ?? mainPane(model()))?.getSelectedNode();
  if (next) goToTerminal(nameOf(next));
}

// The list also shrinks when a shared computer changes its learner.
useKeptTerminals.subscribe(({ added }, before) => {
  for (const name of before.added.filter((each) => !added.map(terminalKey).includes(terminalKey(each)))) {
    existingTerminal(name.machine, name.number)?.close();
    if (usedNumber(name.machine) === name.number) markUsed({ ...name, number: 1 });
  }
});

/** Gives a terminal the whole workspace, or returns it to its pane. */
export function toggleFullTerminal(name: TerminalName): void {
  toggleMaximized(TERMINALS);
  if (useChoices.getState().maximized === TERMINALS) maximizePane(model(), paneOf(model(), name));
  goToTerminal(name);
}
