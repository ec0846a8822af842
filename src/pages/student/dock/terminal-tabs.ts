import { Actions, DockLocation, type Model } from 'flexlayout-react';
import { tabSetsOf } from './extra-tabs';
import { TERMINALS, terminalTab, terminalTabId } from './tabs';

/** The machines that have a tab. */
export const machinesOf = (model: Model): string[] =>
  tabSetsOf(model)
    .flatMap((set) => set.getTabNodes())
    .flatMap((tab) => (tab.getComponent() === 'terminal' ? (tab.getConfig() as { machine: string }).machine : []));

/** Adds and removes tabs as machines come and go. A removed tab's terminal is kept in case the machine returns. */
export function syncTerminalTabs(model: Model, machines: readonly string[]): void {
  for (const [at, machine] of machines.entries()) {
    if (model.getNodeById(terminalTabId(machine))) continue;
    const left = model.getNodeById('terminals-left');
    const set = (left?.getChildren().length === 0 ? left : model.getNodeById(TERMINALS)) ?? model.getFirstTabSet();
    if (!set) continue;
    const later = machines.slice(at + 1).map(terminalTabId);
    const index = set.getChildren().findIndex((tab) => later.includes(tab.getId()));
    model.doAction(Actions.addTab(terminalTab(machine), set.getId(), DockLocation.CENTER, index, false));
  }
  for (const machine of machinesOf(model))
    if (!machines.includes(machine)) model.doAction(Actions.deleteTab(terminalTabId(machine)));
}
