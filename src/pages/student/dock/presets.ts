import { Actions, DockLocation, type IJsonModel, Model, TabNode, type TabSetNode } from 'flexlayout-react';
import { create } from 'zustand';
import { useSession } from '../../shared/state/session';
import { type LayoutName, type Preset, useSettings } from '../../shared/state/settings';
import { defaultLayout, refitted, type Screen, terminalTabId } from './layouts';

export const PRESETS: readonly Preset[] = ['student', 'two-terminals', 'picture-first', 'timeline'];

const screen = (): Screen => ({ width: innerWidth, fontSize: useSettings.getState().fontSize });

function loadModel(name: LayoutName): Model {
  const saved = useSettings.getState().layouts[name] as IJsonModel | undefined;
  if (saved) {
    try {
      return Model.fromJson(name === 'student' ? refitted(saved, screen()) : saved);
    } catch {
      // The layout was saved by an incompatible version, so fall back to the default.
    }
  }
  return Model.fromJson(defaultLayout(name, screen()));
}

const tabSetOf = (model: Model, id: string) => model.getNodeById(id)?.getParent() as TabSetNode | undefined;

/** The tab in front, among the lab and the panels that share its place. */
const frontOf = (model: Model): string | undefined => tabSetOf(model, 'lab')?.getSelectedNode()?.getId();

/** The student preset has a second form while the course is in front, because chapters need a wider column. */
const layoutFor = (preset: Preset, model: Model): LayoutName =>
  preset === 'student' && frontOf(model) === 'course' ? 'reading' : preset;

function extrasOf(model: Model): TabNode[] {
  const tabs: TabNode[] = [];
  model.visitNodes((node) => {
    if (node instanceof TabNode && node.getComponent() === 'extra') tabs.push(node);
  });
  return tabs;
}

/** Gives `to` the optional panels that `from` has open, with the same text and terminal in front. */
function carryPanels(from: Model, to: Model): void {
  for (const tab of extrasOf(to)) if (!from.getNodeById(tab.getId())) to.doAction(Actions.deleteTab(tab.getId()));
  for (const tab of extrasOf(from)) {
    const place = tabSetOf(to, tab.getParent() === tabSetOf(from, 'lab') ? 'lab' : 'picture');
    if (place && !to.getNodeById(tab.getId()))
      to.doAction(Actions.addTab(tab.toJson(), place.getId(), DockLocation.CENTER, -1, false));
  }
  for (const id of [frontOf(from), terminalTabId(useSession.getState().activeMachine)])
    if (id && to.getNodeById(id)) to.doAction(Actions.selectTab(id));
}

function save(name: LayoutName, model: Model): void {
  const { layouts, set } = useSettings.getState();
  set({ layouts: { ...layouts, [name]: model.toJson() } });
}

/** Saves each change of the model, and switches between the student and the reading layout. */
function watched(name: LayoutName, model: Model): { model: Model } {
  let front = frontOf(model);
  model.addChangeListener((action) => {
    save(name, model);
    const before = front;
    front = frontOf(model);
    if (front === before || action.type === Actions.MOVE_NODE) return;
    // A panel that is opened while reading, such as the faults, must not rearrange the screen.
    if (name === 'reading' && front !== 'lab' && model.getNodeById('course')) return;
    const wanted = layoutFor(useSettings.getState().preset, model);
    if (wanted !== name) switchTo(wanted);
  });
  return { model };
}

function switchTo(name: LayoutName): void {
  const model = loadModel(name);
  carryPanels(useDock.getState().model, model);
  save(name, model);
  useDock.setState(watched(name, model));
}

function firstLayout(): { model: Model } {
  const { preset, layouts } = useSettings.getState();
  const model = loadModel(preset);
  if (layoutFor(preset, model) === preset) return watched(preset, model);
  const reading = loadModel('reading');
  if (!layouts.reading) carryPanels(model, reading);
  return watched('reading', reading);
}

export const useDock = create<{ model: Model }>()(firstLayout);

export function choosePreset(preset: Preset): void {
  const { model } = useDock.getState();
  useSettings.getState().set({ preset });
  // A reload looks at the preset's own layout to see whether the course was in front.
  switchTo(preset);
  if (layoutFor(preset, model) !== preset) switchTo('reading');
}

export function resetLayout(): void {
  const { preset, layouts, set } = useSettings.getState();
  set({ layouts: { ...layouts, [preset]: undefined, reading: undefined } });
  choosePreset(preset);
}

/** The panel that was requested last. The narrow layout, which has no dock, follows this. */
export const useRequestedPanel = create<{ asked: { name: string } | null }>()(() => ({ asked: null }));

/** Brings the lab panel to the front. */
export function showLab(): void {
  useRequestedPanel.setState({ asked: { name: 'lab' } });
  useDock.getState().model.doAction(Actions.selectTab('lab'));
}
