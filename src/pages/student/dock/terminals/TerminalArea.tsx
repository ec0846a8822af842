import { type Action, Actions, type ILayoutProps, type TabNode, TabSetNode } from 'flexlayout-react';
import { createContext, use } from 'react';
import { terminalOf } from '../../../shared/terminals/pool';
import { PanelBoundary } from '../../../shared/ui/PanelBoundary';
import { MachineTerminal } from '../MachineTerminal';
import { TranslatedLayout } from '../TranslatedLayout';
import { UnderTerminalsPlace } from '../UnderTerminals';
import { useVisible } from '../use-visible';
import { closeTerminal } from './actions';
import { MaximizeButton, SeveralButton } from './PaneButtons';
import { nameOf } from './pane-model';
import { usePanes } from './panes';
import { SeveralPlace } from './SeveralPlace';
import { isAmongSeveral, useIsAmongSeveral, useSeveral } from './several';
import { TerminalsMenu } from './TerminalsMenu';
import { TerminalTab } from './TerminalTab';
import './terminals.css';

/** More tabs than this need the room of Type on several. */
const TABS_BESIDE_BUTTON = 6;

const IsAreaVisible = createContext(true);

function PaneTerminal({ tab }: { tab: TabNode }) {
  const name = nameOf(tab);
  const isAreaVisible = use(IsAreaVisible);
  const visible = useVisible(tab) && isAreaVisible;
  if (useIsAmongSeveral(name)) return null;
  return (
    <PanelBoundary>
      <MachineTerminal {...name} visible={visible} />
    </PanelBoundary>
  );
}

const PANES: Omit<ILayoutProps, 'model'> = {
  factory: (tab) => <PaneTerminal tab={tab} />,
  keyMap: { closeTab: undefined, renameTab: undefined },
  onAction(action: Action) {
    if (action.type !== Actions.DELETE_TAB) return action;
    closeTerminal(nameOf(usePanes.getState().model.getNodeById(action.data.node) as TabNode));
    return undefined;
  },
  onRenderTab(tab, values) {
    values.content = <TerminalTab name={nameOf(tab)} />;
  },
  onRenderTabSet(pane, { buttons }) {
    const tab = pane instanceof TabSetNode ? pane.getSelectedNode() : undefined;
    if (!tab) return;
    const model = pane.getModel();
    buttons.push(<TerminalsMenu key="menu" terminal={nameOf(tab)} hasPanes />);
    const isFirst = pane === (model.getMaximizedTabset() ?? model.getFirstTabSet());
    if (isFirst && pane.getChildren().length <= TABS_BESIDE_BUTTON) buttons.push(<SeveralButton key="several" />);
    buttons.push(<MaximizeButton key="maximize" terminal={nameOf(tab)} />);
  },
};

/** Focuses a terminal when its tab is clicked, and returns whether it did. Keyboard navigation stays in the tab bar. */
export function focusClickedTerminal(event: MouseEvent): boolean {
  if (event.detail === 0 || !(event.target instanceof Element)) return false;
  if (event.target.closest('.flexlayout__tab_button_trailing')) return false;
  const tab = event.target.closest('.flexlayout__tab_button')?.querySelector<HTMLElement>('.terminal-tab');
  const { machine, number } = tab?.dataset ?? {};
  if (machine === undefined) return false;
  requestAnimationFrame(() => terminalOf(machine, Number(number)).focus());
  return true;
}

/** The terminals in their tabs and splits, those that are typed on together, and the place under them. */
export function TerminalArea({ tab }: { tab: TabNode }) {
  const visible = useVisible(tab);
  const { model, front } = usePanes();
  const hasOnlyTabs = useSeveral(() => front.length === 1 && front.every(isAmongSeveral));
  return (
    <div className="terminal-area">
      <div className="terminal-panes" data-only-tabs={hasOnlyTabs}>
        <IsAreaVisible value={visible}>
          <TranslatedLayout model={model} {...PANES} />
        </IsAreaVisible>
      </div>
      <SeveralPlace visible={visible} />
      <UnderTerminalsPlace />
    </div>
  );
}
