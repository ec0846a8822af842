import { type Action, Actions, I18nLabel, type ILayoutApi, Layout, type Model, type TabNode } from 'flexlayout-react';
import { memo, useEffect, useRef, useState } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import type { Messages } from '../../messages/en';
import { act, onShowTerminal, onShowTopology } from '../../shared/state/actions';
import { afterPaint } from '../../shared/state/after-paint';
import { useSession } from '../../shared/state/session';
import { focusVisibleTerminal, terminalOf } from '../../shared/terminals/pool';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { leaveReference } from '../reference/state';
import { selectTab } from './extra-tabs';
import { extraNamed } from './extras';
import { firstMachineOf } from './first-machine';
import { MachineTerminal } from './MachineTerminal';
import { isBrowserInFront, noteArranging, useDock } from './presets';
import { SidePanel } from './SidePanel';
import { TabMark } from './TabMark';
import { type PanelKind, TOPOLOGY, terminalTabId } from './tabs';
import { UnderTerminalsPlace } from './UnderTerminals';

function machineOf(node: TabNode): string {
  return (node.getConfig() as { machine?: string } | undefined)?.machine ?? '';
}

/** Whether a tab's panel is visible. flexlayout reports this with an event instead of re-rendering the panel. */
function useVisible(node: TabNode): boolean {
  const [visible, setVisible] = useState(node.isVisible());
  useEffect(() => {
    setVisible(node.isVisible());
    node.setEventListener('visibility', (change: { visible: boolean }) => setVisible(change.visible));
    return () => node.removeEventListener('visibility');
  }, [node]);
  return visible;
}

function Panel({ node }: { node: TabNode }) {
  const kind = node.getComponent() as PanelKind;
  const visible = useVisible(node);
  const isActive = useSession(({ activeMachine }) => activeMachine === machineOf(node));
  return (
    <PanelBoundary>
      {kind === 'terminal' ? (
        <div className="terminal-area">
          <MachineTerminal machine={machineOf(node)} visible={visible} />
          {visible && isActive && <UnderTerminalsPlace />}
        </div>
      ) : (
        <SidePanel kind={kind} name={node.getId()} />
      )}
    </PanelBoundary>
  );
}

/** The tab label: the machine's state, its name and a marker for unread output. */
function TerminalTab({ machine }: { machine: string }) {
  const t = useMessages();
  const unseen = useSession((session) => session.unseen.has(machine));
  return (
    <span className="terminal-tab" data-machine={machine}>
      <TabMark machine={machine} />
      <span>{machine}</span>
      {unseen && <span className="unseen-mark" role="img" aria-label={t.terminal.unseen} title={t.terminal.unseen} />}
    </span>
  );
}

/** Translates panel names and flexlayout's own labels. */
function translate(key: string, t: Messages): string {
  switch (key) {
    case 'lab':
      return t.lab.title;
    case TOPOLOGY:
      return t.topology.title;
    case 'timeline':
      return t.timeline.title;
    case I18nLabel.Close_Tab:
      return t.app.close;
    case I18nLabel.Maximize:
      return t.dock.maximize;
    case I18nLabel.Restore:
      return t.dock.restore;
    case I18nLabel.Overflow_Menu_Tooltip:
      return t.dock.hiddenTabs;
    case I18nLabel.Splitter:
      return t.dock.splitter;
    default:
      return entryOf(t.dock.others, key) ?? defaultLabel(key);
  }
}

const defaultLabel = (key: string): string =>
  key.startsWith('flexlayout.ui.') ? key.slice('flexlayout.ui.'.length).replace(/\./g, ' ') : key;

/** Focuses a terminal when its tab is clicked, and returns whether it did. Keyboard navigation stays in the tab bar. */
function focusClickedTerminal(event: MouseEvent): boolean {
  if (event.detail === 0 || !(event.target instanceof Element)) return false;
  const tab = event.target.closest('.flexlayout__tab_button')?.querySelector<HTMLElement>('.terminal-tab');
  const machine = tab?.dataset.machine;
  if (machine === undefined) return false;
  requestAnimationFrame(() => terminalOf(machine).focus());
  return true;
}

function beforeAction(action: Action): Action | undefined {
  if (action.type !== Actions.DELETE_TAB || action.data.node !== 'reference') return noteArranging(action);
  leaveReference();
  return undefined;
}

export function Dock() {
  const model = useDock((dock) => dock.model);

  useEffect(() => {
    onShowTerminal((machine) => selectTab(useDock.getState().model, terminalTabId(machine)));
    onShowTopology(() => selectTab(useDock.getState().model, TOPOLOGY));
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
    if (startedFresh && !stays) act.showTerminal(firstMachineOf(useSession.getState().view) ?? labMachine);
    else if (chosen.current === false && document.activeElement === document.body) focusVisibleTerminal();
    chosen.current = null;
  }, [labMachine, startedFresh]);

  const isOutsideLabs = useSession((session) => session.view.isOutsideLabs);
  useEffect(() => {
    // The dock renders its panels one frame after it has mounted.
    if (isOutsideLabs) afterPaint(() => document.activeElement === document.body && focusVisibleTerminal());
  }, [isOutsideLabs]);

  return <DockLayout model={model} />;
}

/** Each render of the layout measures the page, so it doesn't follow the session as `Dock` does. */
const DockLayout = memo(function DockLayout({ model }: { model: Model }) {
  const t = useMessages();
  const translated = useTranslate();
  const translator = (key: string) => {
    const extra = extraNamed(key);
    return extra ? translated(extra.title) : translate(key, t);
  };
  const layout = useRef<ILayoutApi>(null);
  // Layout installs a new translator only after rendering, which would leave the tabs in the previous language.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language
  useEffect(() => layout.current?.redraw(), [t, model]);

  return (
    <Layout
      ref={layout}
      model={model}
      factory={(node) => <Panel node={node} />}
      realtimeResize={false}
      onAction={beforeAction}
      keyMap={{ closeTab: undefined, renameTab: undefined }}
      i18nTranslator={translator}
      onRenderTab={(node, values) => {
        if (node.getComponent() === 'terminal') values.content = <TerminalTab machine={machineOf(node)} />;
      }}
    />
  );
});
