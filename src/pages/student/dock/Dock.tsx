import { Actions, DockLocation, I18nLabel, Layout, type Model, type TabNode } from 'flexlayout-react';
import { useEffect, useRef, useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import type { Messages } from '../../messages/en';
import { act, onShowPicture, onShowTerminal } from '../../shared/state/actions';
import { FIRST_TERMINAL } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import { TerminalPanel } from '../../shared/terminals/TerminalPanel';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { StateMark } from '../../shared/ui/StateMark';
import { keepLayout, type PanelKind, terminalTab, terminalTabId, useDock } from './presets';
import { SidePanel } from './SidePanel';

function machineOf(node: TabNode): string {
  return (node.getConfig() as { machine?: string } | undefined)?.machine ?? '';
}

/** Whether a tab's panel can be seen. A tab that comes to the front isn't drawn anew: the model says so by an event. */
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
  return (
    <PanelBoundary>
      {kind === 'terminal' ? (
        <TerminalPanel machine={machineOf(node)} visible={visible} />
      ) : (
        <SidePanel kind={kind} name={node.getId()} />
      )}
    </PanelBoundary>
  );
}

/** Colour and shape of the machine's state, and a mark for output that nobody saw. */
function TerminalTab({ machine }: { machine: string }) {
  const words = useMessages();
  const state = useSession((session) => session.view.machines[machine]?.state);
  const unseen = useSession((session) => session.unseen.has(machine));
  return (
    <span className="terminal-tab" data-machine={machine}>
      {state && <StateMark state={state} label={words.state[state]} />}
      <span>{machine}</span>
      {unseen && (
        <span className="unseen-mark" role="img" aria-label={words.terminal.unseen} title={words.terminal.unseen} />
      )}
    </span>
  );
}

/** Names of the panels, and what flexlayout itself says. */
function translate(key: string, words: Messages): string {
  switch (key) {
    case 'lab':
      return words.lab.title;
    case 'picture':
      return words.picture.title;
    case 'timeline':
      return words.timeline.title;
    case I18nLabel.Close_Tab:
      return words.app.close;
    case I18nLabel.Maximize:
      return words.dock.maximize;
    case I18nLabel.Restore:
      return words.dock.restore;
    case I18nLabel.Overflow_Menu_Tooltip:
      return words.dock.hiddenTabs;
    case I18nLabel.Splitter:
      return words.dock.splitter;
    default:
      return words.dock.others[key] ?? englishOf(key);
  }
}

const englishOf = (key: string): string =>
  key.startsWith('flexlayout.ui.') ? key.slice('flexlayout.ui.'.length).replace(/\./g, ' ') : key;

/** Machines that appear get a tab beside the others, and lose it when they go. Its terminal stays, with its text, for their return. */
function followMachines(model: Model, machines: readonly string[]): void {
  for (const machine of machines) {
    if (model.getNodeById(terminalTabId(machine))) continue;
    const left = model.getNodeById('terminals-left');
    const home = (left?.getChildren().length === 0 ? left : model.getNodeById('terminals')) ?? model.getFirstTabSet();
    if (home) model.doAction(Actions.addTab(terminalTab(machine), home.getId(), DockLocation.CENTER, -1, false));
  }
  const wanted = machines.map(terminalTabId);
  const ids: string[] = [];
  model.visitNodes((node) => ids.push(node.getId()));
  for (const id of ids)
    if (id.startsWith(terminalTabId('')) && !wanted.includes(id)) model.doAction(Actions.deleteTab(id));
}

/**
 * Who clicks on a terminal's tab goes on typing there; who walks the tabs by keyboard stays among them. Gives whether a
 * terminal was chosen.
 */
function typeAfterClick(event: MouseEvent): boolean {
  if (event.detail === 0 || !(event.target instanceof Element)) return false;
  const tab = event.target.closest('.flexlayout__tab_button')?.querySelector<HTMLElement>('.terminal-tab');
  const machine = tab?.dataset.machine;
  if (machine === undefined) return false;
  requestAnimationFrame(() => terminalOf(machine).focus());
  return true;
}

/** Gives the keyboard to the first terminal that can be seen. */
function focusInSight(): void {
  const panels = [...document.querySelectorAll<HTMLElement>('.terminal-panel')];
  const machine = panels.find((panel) => panel.offsetParent !== null)?.dataset.machine;
  if (machine !== undefined) terminalOf(machine).focus();
}

export function Dock() {
  const words = useMessages();
  const translated = useTranslate();
  const model = useDock((dock) => dock.model);
  const names = useSession((session) => Object.keys(session.view.machines).join('\n'));

  useEffect(() => {
    if (names !== '') followMachines(model, names.split('\n'));
  }, [model, names]);

  useEffect(() => {
    onShowTerminal((machine) => {
      if (model.getNodeById(terminalTabId(machine))) model.doAction(Actions.selectTab(terminalTabId(machine)));
    });
    onShowPicture(() => {
      if (model.getNodeById('picture')) model.doAction(Actions.selectTab('picture'));
    });
  }, [model]);

  /** A terminal was chosen before the first lab was there; null once it is. */
  const chosen = useRef<boolean | null>(false);
  useEffect(() => {
    const onClick = (event: MouseEvent) => {
      if (typeAfterClick(event) && chosen.current !== null) chosen.current = true;
    };
    document.addEventListener('click', onClick);
    return () => document.removeEventListener('click', onClick);
  }, []);

  const labMachine = useSession((session) => session.view.lab?.machines[0]);
  const startedFresh = useSession((session) => session.start?.outcome !== 'resumed');
  useEffect(() => {
    if (labMachine === undefined) return;
    // A lab begins at the machine to type on; who goes on finds the page as it was left and types on, and who has chosen a
    // terminal before the lab came, or typed in the first one, keeps it.
    const stays = chosen.current !== null && (chosen.current || terminalOf(FIRST_TERMINAL.machine).typedIn);
    if (startedFresh && !stays) act.showTerminal(labMachine);
    else if (chosen.current === false && document.activeElement === document.body) focusInSight();
    chosen.current = null;
  }, [labMachine, startedFresh]);

  return (
    <Layout
      model={model}
      factory={(node) => <Panel node={node} />}
      realtimeResize={false}
      keyMap={{ closeTab: undefined, renameTab: undefined }}
      onModelChange={keepLayout}
      i18nTranslator={(key) => {
        const tab = model.getNodeById(key) as TabNode | undefined;
        return tab?.getComponent?.() === 'extra' ? translated(tab.getConfig()) : translate(key, words);
      }}
      onRenderTab={(node, values) => {
        if (node.getComponent() === 'terminal') values.content = <TerminalTab machine={machineOf(node)} />;
      }}
    />
  );
}
