import { Actions, DockLocation, type Model, TabNode, type TabSetNode } from 'flexlayout-react';
import { extraNamed } from './extras';
import { STAGE } from './layouts';

/** Where the optional panels go in a dock's model. */

export const tabSetOf = (model: Model, id: string) => model.getNodeById(id)?.getParent() as TabSetNode | undefined;

/** The tab in front, among the lab and the panel that shares its place. */
export const frontOf = (model: Model): string | undefined => tabSetOf(model, 'lab')?.getSelectedNode()?.getId();

/** Brings a tab to the front of its set, if it exists. Any action saves and renders the whole dock, even one that changes nothing. */
export function selectTab(model: Model, id: string): void {
  const tabSet = tabSetOf(model, id);
  if (tabSet && tabSet.getSelectedNode()?.getId() !== id) model.doAction(Actions.selectTab(id));
}

export function extrasOf(model: Model): string[] {
  const names: string[] = [];
  model.visitNodes((node) => {
    if (node instanceof TabNode && node.getComponent() === 'extra') names.push(node.getId());
  });
  return names;
}

export function addExtra(model: Model, name: string, select: boolean): void {
  const extra = extraNamed(name);
  if (!extra || model.getNodeById(name)) return;
  const terminals = extra.beside === 'terminals' ? model.getNodeById('terminals') : undefined;
  const place = terminals ?? tabSetOf(model, extra.beside) ?? model.getFirstTabSet();
  // Terminals that have a whole column can spare its lower part, and stay in sight.
  const isBelow = terminals !== undefined && terminals.getParent()?.getParent() === undefined;
  const tab = { type: 'tab', id: name, name, component: 'extra', enableClose: true, config: extra.title };
  // Below the stage there is no height to spare.
  if (terminals && model.getNodeById(STAGE)) model.doAction(Actions.addTab(tab, STAGE, DockLocation.RIGHT, -1, select));
  else if (place)
    model.doAction(Actions.addTab(tab, place.getId(), isBelow ? DockLocation.BOTTOM : DockLocation.CENTER, -1, select));
}

/** Leaves the lab's place at most one other tab, so that the lab's own stays in sight. Also drops panels of earlier releases. */
export function pinLab(model: Model): void {
  const front = frontOf(model) ?? '';
  const beside = extrasOf(model).filter((name) => extraNamed(name) && tabSetOf(model, name) === tabSetOf(model, 'lab'));
  const kept = beside.includes(front) ? front : beside.at(-1);
  const dropped = extrasOf(model).filter((name) => !extraNamed(name) || (beside.includes(name) && name !== kept));
  for (const name of dropped) model.doAction(Actions.deleteTab(name));
  if (dropped.includes(front)) model.doAction(Actions.selectTab('lab'));
}

/** A panel's part, in percent, of the room that it shares with one neighbour. */
export interface Share {
  readonly belowTerminals: number;
  readonly besideStage: number;
}

/** Sizes a panel that is still where `addExtra` has put it. */
export function shareRoom(model: Model, name: string, { belowTerminals, besideStage }: Share): void {
  const row = tabSetOf(model, name)?.getParent();
  const [neighbour, own, ...others] = row?.getChildren() ?? [];
  const id = neighbour?.getId();
  const share = id === STAGE ? besideStage : id === 'terminals' && belowTerminals;
  if (share && row?.getParent() && own?.getChildren().length === 1 && others.length === 0)
    model.doAction(Actions.adjustWeights(row.getId(), [100 - share, share]));
}
