import { type Action, Actions, type TabNode, type TabSetNode } from 'flexlayout-react';
import { useEffect, useRef } from 'react';
import { act, onShowTerminal, onShowTopology } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { isCarriedOn } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { focusVisibleTerminal, terminalOf } from '../../shared/terminals/pool';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { useOpenPane } from '../lab/pane/open-pane';
import { leaveReference } from '../reference/state';
import { firstMachineOf } from './first-machine';
import { isBrowserInFront, isInSight, keepSizes, showPanel, toggleMaximized, useDock } from './layout';
import { closeExtras } from './panels';
import { type SideKind, SidePanel } from './SidePanel';
import { TranslatedLayout } from './TranslatedLayout';
import { TERMINALS, TOPOLOGY } from './tabs';
import { revealMachine } from './terminals/actions';
import { focusClickedTerminal, TerminalArea } from './terminals/TerminalArea';

const panelOf = (node: TabNode) => (
  <PanelBoundary>
    {node.getId() === TERMINALS ? (
      <TerminalArea tab={node} />
    ) : (
      <SidePanel kind={node.getComponent() as SideKind} name={node.getId()} />
    )}
  </PanelBoundary>
);

/** The model is derived, so what the user does goes into the choices that it is derived from. */
function noteChoice({ type, data }: Action): undefined {
  if (type === Actions.SELECT_TAB) showPanel(data.tabNode);
  else if (type === Actions.ADJUST_WEIGHTS) keepSizes(data.nodeId, data.weights);
  else if (type === Actions.DELETE_TAB && data.node === 'reference') leaveReference();
  else if (type === Actions.DELETE_TAB) closeExtras((name) => name === data.node);
  else if (type === Actions.MAXIMIZE_TOGGLE) {
    const tab = (useDock.getState().model.getNodeById(data.node) as TabSetNode | undefined)?.getSelectedNode();
    if (tab) toggleMaximized(tab.getId());
  }
}

const NO_KEYS = { closeTab: undefined, renameTab: undefined };

export function Dock() {
  const model = useDock((dock) => dock.model);

  useEffect(() => {
    onShowTerminal(revealMachine);
    onShowTopology(() => showPanel(TOPOLOGY));
    // A hint or a finding opens under the terminals, which another panel may be covering.
    return useOpenPane.subscribe(({ id }) => {
      if (id !== null && !isInSight(TERMINALS)) showPanel(TERMINALS);
    });
  }, []);

  /** Whether the user picked a terminal before the first lab loaded; null once it has loaded. */
  const chosen = useRef<boolean | null>(false);
  useEffect(() => {
    const onClick = (event: MouseEvent) => {
      if (focusClickedTerminal(event) && chosen.current !== null) chosen.current = true;
    };
    document.addEventListener('click', onClick);
    return () => document.removeEventListener('click', onClick);
  }, []);

  const labMachine = useSession((session) => session.view.lab?.machines[0]);
  const startedFresh = useSession((session) => session.start?.outcome !== 'resumed');
  useEffect(() => {
    if (labMachine === undefined) return;
    // A new lab starts on its first machine. Don't switch terminals in a resumed session, or if the user has already
    // picked one or started typing: the lab loads some time after its machines show a prompt.
    const stays =
      chosen.current === true || isBrowserInFront() || terminalOf(useSession.getState().activeMachine).hasUserInput;
    if (startedFresh && !stays && !isCarriedOn())
      act.showTerminal(firstMachineOf(useSession.getState().view) ?? labMachine);
    else if (chosen.current === false && document.activeElement === document.body) focusVisibleTerminal();
    chosen.current = null;
  }, [labMachine, startedFresh]);

  const isOutsideLabs = useSession((session) => session.view.isOutsideLabs);
  useEffect(() => {
    // The dock renders its panels one frame after it has mounted.
    if (isOutsideLabs) afterPaint(() => document.activeElement === document.body && focusVisibleTerminal());
  }, [isOutsideLabs]);

  return <TranslatedLayout model={model} factory={panelOf} onAction={noteChoice} keyMap={NO_KEYS} />;
}
