import { Actions, DockLocation, type IJsonRowNode, Model, type TabNode, TabSetNode } from 'flexlayout-react';
import type { TerminalName } from '../../../shared/terminals/terminal-name';
import { tabIdOf, terminalTab } from './stored-panes';

/** The terminals' tabs and splits as a flexlayout model. A pane is one row of tabs with the terminal under it. */

export function paneModel(panes: IJsonRowNode | undefined, shown?: Model): Model {
  const global = { tabSetEnableMaximize: false, tabSetMinWidth: 160, tabSetMinHeight: 90 };
  return Model.fromJson({ global, layout: panes ?? { type: 'row', children: [] } }, shown);
}

export const nameOf = (tab: TabNode): TerminalName => tab.getConfig();

export function panesOf(model: Model): TabSetNode[] {
  const panes: TabSetNode[] = [];
  model.visitNodes((node) => node instanceof TabSetNode && panes.push(node));
  return panes;
}

export const paneOf = (model: Model, name: TerminalName) =>
  model.getNodeById(tabIdOf(name))?.getParent() as TabSetNode | undefined;

/** The pane with the most tabs, which new machines join. */
export const mainPane = (model: Model): TabSetNode | undefined =>
  panesOf(model).sort((a, b) => b.getChildren().length - a.getChildren().length)[0];

/** The terminals that can be seen. */
export function frontOf(model: Model): TerminalName[] {
  const maximized = model.getMaximizedTabset();
  return (maximized ? [maximized] : panesOf(model)).flatMap((pane) => pane.getSelectedNode() ?? []).map(nameOf);
}

/** Where a tab goes in a pane: before the first that follows it in `order`. */
export function indexIn(pane: TabSetNode, name: TerminalName, order: readonly TerminalName[]): number {
  const ids = order.map(tabIdOf);
  const later = ids.slice(ids.indexOf(tabIdOf(name)) + 1);
  return pane.getChildren().findIndex((tab) => later.includes(tab.getId()));
}

/** Adds and removes tabs until the model has exactly these terminals. */
export function syncTabs(model: Model, names: readonly TerminalName[]): void {
  for (const name of names) {
    const pane = mainPane(model);
    if (!pane || paneOf(model, name)) continue;
    const isFirst = pane.getChildren().length === 0;
    model.doAction(
      Actions.addTab(terminalTab(name), pane.getId(), DockLocation.CENTER, indexIn(pane, name, names), isFirst),
    );
  }
  const ids = names.map(tabIdOf);
  for (const tab of panesOf(model).flatMap((pane) => pane.getTabNodes()))
    if (!ids.includes(tab.getId())) model.doAction(Actions.deleteTab(tab.getId()));
}

/** Moves all tabs of a pane into another, whose terminal stays in front. */
export function mergePane(model: Model, pane: TabSetNode, into: TabSetNode, order: readonly TerminalName[]): void {
  const front = into.getSelectedNode();
  for (const tab of [...pane.getTabNodes()])
    model.doAction(
      Actions.moveNode(tab.getId(), into.getId(), DockLocation.CENTER, indexIn(into, nameOf(tab), order), false),
    );
  if (front) model.doAction(Actions.selectTab(front.getId()));
}

/** Maximizes a pane, or with undefined shows them all. */
export function maximizePane(model: Model, pane: TabSetNode | undefined): void {
  const maximized = model.getMaximizedTabset();
  const toggled = pane ?? maximized;
  if (toggled && pane !== maximized) model.doAction(Actions.maximizeToggle(toggled.getId()));
}

/** Brings a terminal into sight. If another pane is maximized, its own takes over. */
export function selectTerminal(model: Model, name: TerminalName): void {
  const pane = paneOf(model, name);
  // Any action renders all panes, even one that changes nothing.
  if (pane && pane.getSelectedNode()?.getId() !== tabIdOf(name)) model.doAction(Actions.selectTab(tabIdOf(name)));
  if (pane && model.getMaximizedTabset()) maximizePane(model, pane);
}
