import { Actions, type IJsonModel, Model } from 'flexlayout-react';
import { create } from 'zustand';
import { useSession } from '../../shared/state/session';
import { type LayoutName, type Preset, useSettings } from '../../shared/state/settings';
import { addExtra, extrasOf, frontOf, pinLab } from './extra-tabs';
import { defaultLayout, refitted, type Screen, terminalTabId } from './layouts';

export const PRESETS: readonly Preset[] = ['student', 'two-terminals', 'picture-first', 'timeline'];

const screen = (): Screen => ({ width: innerWidth, fontSize: useSettings.getState().fontSize });

function loadModel(name: LayoutName): Model {
  const saved = useSettings.getState().layouts[name] as IJsonModel | undefined;
  if (saved) {
    try {
      const model = Model.fromJson(name === 'student' ? refitted(saved, screen()) : saved);
      pinLab(model);
      return model;
    } catch {
      // The layout was saved by an incompatible version, so fall back to the default.
    }
  }
  return Model.fromJson(defaultLayout(name, screen()));
}

/** The student preset has a second form while the course is in front, because chapters need a wider column. */
const layoutFor = (preset: Preset, model: Model): LayoutName =>
  preset === 'student' && frontOf(model) === 'course' ? 'reading' : preset;

/** Gives `to` the optional panels that `from` has open, with the same text and terminal in front. */
function carryPanels(from: Model, to: Model): void {
  for (const name of extrasOf(to)) if (!from.getNodeById(name)) to.doAction(Actions.deleteTab(name));
  for (const name of extrasOf(from)) addExtra(to, name, false);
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
