import type { IJsonModel, IJsonTabNode, IJsonTabSetNode } from 'flexlayout-react';

/** The parts that layouts are made of. Their ids and component names are stored in saved layouts. */

/** Saved layouts know the topology panel by its former name. */
export const TOPOLOGY = 'picture';
export const TIMELINE = 'timeline';
/** The tab set that new machines' terminals join. */
export const TERMINALS = 'terminals';

export type PanelKind = 'lab' | typeof TOPOLOGY | typeof TIMELINE | 'extra' | 'terminal';

/** The machines of the standard world. Their tabs are shown before the engine has reported any. */
export const COURSE_MACHINES: readonly string[] = ['host', 'node1', 'node2', 'node3', 'node4'];

export const terminalTabId = (machine: string) => `terminal:${machine}`;

export const panelTab = (component: PanelKind): IJsonTabNode => ({
  type: 'tab',
  id: component,
  name: component,
  component,
});

export const terminalTab = (machine: string): IJsonTabNode => ({
  type: 'tab',
  id: terminalTabId(machine),
  name: machine,
  component: 'terminal',
  config: { machine },
});

export const extraTab = (name: string): IJsonTabNode => ({
  type: 'tab',
  id: name,
  name,
  component: 'extra',
  enableClose: true,
});

export const tabSet = (weight: number, children: IJsonTabNode[]): IJsonTabSetNode => ({
  type: 'tabset',
  weight,
  children,
});

/** It is kept when it is empty, since machines may be created later. */
export const terminalSet = (weight: number, children: IJsonTabNode[], id = TERMINALS): IJsonTabSetNode => ({
  ...tabSet(weight, children),
  id,
  enableDeleteWhenEmpty: false,
  selected: Math.max(
    0,
    children.findIndex((tab) => tab.id === terminalTabId('node1')),
  ),
});

export type Parts = NonNullable<IJsonModel['layout']['children']>;

/** Rows within rows alternate between the two directions. */
export const split = (weight: number, children: Parts) => ({ type: 'row' as const, weight, children });

export const layoutOf = (columns: Parts): IJsonModel => ({
  global: {
    tabEnableClose: false,
    tabEnableRename: false,
    tabEnablePopout: false,
    tabSetMinWidth: 160,
    tabSetMinHeight: 90,
    tabEnableRenderOnDemand: true,
  },
  borders: [],
  layout: { type: 'row', children: columns },
});
