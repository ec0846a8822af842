import { Actions, Model } from 'flexlayout-react';
import type { StudioMessages } from './messages';

export type PanelName = keyof StudioMessages['panels'];

const tabs = (weight: number, ...names: PanelName[]) => ({
  type: 'tabset' as const,
  weight,
  children: names.map((name) => ({ type: 'tab' as const, id: name, name, component: name })),
});

/** The initial layout: editing on the left, results on the right. Panels can be rearranged. */
export const layout = Model.fromJson({
  global: { tabEnableClose: false, tabEnableRename: false },
  layout: {
    type: 'row',
    children: [
      { type: 'row', weight: 52, children: [tabs(68, 'files', 'faults'), tabs(32, 'problems', 'proof')] },
      {
        type: 'row',
        weight: 48,
        children: [tabs(50, 'preview', 'tester', 'topology'), tabs(50, 'world')],
      },
    ],
  },
});

export const showPanel = (name: PanelName): void => void layout.doAction(Actions.selectTab(name));

/** Shows the faults beside the topology that they act on. */
export function showFaults(): void {
  showPanel('topology');
  showPanel('faults');
}
