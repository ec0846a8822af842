import { Actions, DockLocation, type Model, type TabSetNode } from 'flexlayout-react';
import { create } from 'zustand';
import { FIRST_TERMINAL } from '../../../shared/state/engine';
import { useSession } from '../../../shared/state/session';
import { markUsed, usedNumber } from '../../../shared/terminals/last-used';
import type { TerminalName } from '../../../shared/terminals/terminal-name';
import { useChoices } from '../layout';
import { machineNames } from '../machine-order';
import { TERMINALS } from '../tabs';
import { useKeptTerminals } from './kept';
import { openTerminals } from './open';
import {
  frontOf,
  indexIn,
  maximizePane,
  mergePane,
  paneModel,
  paneOf,
  panesOf,
  selectTerminal,
  syncTabs,
} from './pane-model';
import { isAmongSeveral, useSeveral } from './several';
import { panesIn, tabIdOf } from './stored-panes';

/** Keeps the model of the panes in step with the open terminals, and stores it. */

interface Panes {
  readonly model: Model;
  /** The terminals that can be seen. */
  readonly front: readonly TerminalName[];
}

const hasMachines = () => Object.keys(useSession.getState().view.machines).length > 0;

/** The layout that was last stored from here, as opposed to one that a backup or another learner has brought. */
let saved = useKeptTerminals.getState().panes;

/** How many panes are left while some are merged for Type on several. The stored layout still has them all. */
let panesLeft: number | null = null;
let isMerging = false;

/** A pane whose terminal is shown among several would be empty, so its tabs join another. */
function mergeEmptyPanes(): void {
  const { model } = usePanes.getState();
  const front = frontOf(model);
  const kept = front.find((name) => !isAmongSeveral(name)) ?? front[0];
  const into = kept && paneOf(model, kept);
  const empty = front.flatMap((name) => (name !== kept && isAmongSeveral(name) && paneOf(model, name)) || []);
  if (!into || empty.length === 0) return;

  isMerging = true;
  for (const pane of empty) mergePane(model, pane, into, openTerminals());
  isMerging = false;
  panesLeft = panesOf(model).length;
  usePanes.setState({ front: frontOf(model) });
}

function restoreMergedPanes(): void {
  if (panesLeft === null) return;
  panesLeft = null;
  usePanes.setState(({ model }) => load(model));
}

function save(): void {
  if (isMerging) return;
  const { model } = usePanes.getState();
  // A split that the user has made meanwhile is worth more than the earlier ones.
  if (panesLeft !== null && panesOf(model).length > panesLeft) panesLeft = null;
  mergeEmptyPanes();
  usePanes.setState({ front: frontOf(model) });
  if (panesLeft !== null) return;

  saved = panesIn(model.toJson().layout);
  useKeptTerminals.setState({ panes: saved });
}

function load(shown?: Model): Panes {
  const { panes } = useKeptTerminals.getState();
  const model = paneModel(panes, shown);
  // Until the engine has reported the machines, the stored tabs are the best guess.
  if (!panes || hasMachines()) syncTabs(model, openTerminals());
  const machine = shown ? useSession.getState().activeMachine : FIRST_TERMINAL.machine;
  if (!panes) selectTerminal(model, { machine, number: usedNumber(machine) });

  for (const name of frontOf(model).toReversed()) markUsed(name);
  model.addChangeListener(save);
  return { model, front: frontOf(model) };
}

export const usePanes = create<Panes>()(() => load());

export const isSplit = (): boolean => panesOf(usePanes.getState().model).length > 1;

export function joinPanes(): void {
  useKeptTerminals.setState({ panes: undefined });
}

/** Moves a terminal among the tabs of a pane, or into a new pane at one of its sides. */
export function moveTerminal(name: TerminalName, pane: TabSetNode, where: DockLocation): void {
  const { model } = usePanes.getState();
  const index = where === DockLocation.CENTER ? indexIn(pane, name, openTerminals()) : -1;
  if (where !== DockLocation.CENTER) maximizePane(model, undefined);
  model.doAction(Actions.moveNode(tabIdOf(name), pane.getId(), where, index, true));
}

const sync = () => syncTabs(usePanes.getState().model, openTerminals());

useKeptTerminals.subscribe(({ added, panes }, before) => {
  if (panes !== before.panes && panes !== saved) {
    saved = panes;
    panesLeft = null;
    usePanes.setState(({ model }) => load(model));
    mergeEmptyPanes();
  } else if (added !== before.added && hasMachines()) sync();
});
useSession.subscribe(({ view }, before) => {
  if (view.machines === before.view.machines || !hasMachines()) return;
  if (machineNames(view).join() !== machineNames(before.view).join()) sync();
});
useSeveral.subscribe(({ terminals }) => (terminals.length > 0 ? mergeEmptyPanes() : restoreMergedPanes()));
useChoices.subscribe(({ maximized }) => {
  if (maximized !== TERMINALS) maximizePane(usePanes.getState().model, undefined);
});
