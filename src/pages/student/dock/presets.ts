import { Actions, type IJsonModel, Model } from 'flexlayout-react';
import { create } from 'zustand';
import { afterPaint } from '../../shared/state/after-paint';
import { useSession } from '../../shared/state/session';
import { type LayoutName, type Preset, useSettings } from '../../shared/state/settings';
import { terminalOf } from '../../shared/terminals/pool';
import { addExtra, extrasOf, frontOf, pinLab } from './extra-tabs';
import { defaultLayout, refitted, type Screen, terminalTabId } from './layouts';
import { hasWideStage } from './subject';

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

/** The preset's layout for the current activity. */
function baseLayout(): LayoutName {
  const { preset, isAboutFaults } = useSettings.getState();
  return preset === 'student' && isAboutFaults ? 'stage' : preset;
}

/** The student preset has another form while the course is in front, because chapters need a wider column. */
const layoutFor = (model: Model): LayoutName =>
  useSettings.getState().preset === 'student' && frontOf(model) === 'course' ? 'reading' : baseLayout();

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
    const wanted = layoutFor(model);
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
  const { layouts, set } = useSettings.getState();
  // The engine has yet to name the activity, but a link already does.
  const address = new URLSearchParams(location.hash.slice(1));
  if (address.has('lab') || address.has('cluster'))
    set({ isAboutFaults: address.has('cluster') || hasWideStage(`lab ${address.get('lab')}`) });
  const model = loadModel(baseLayout());
  if (layoutFor(model) !== 'reading') return watched(baseLayout(), model);
  const reading = loadModel('reading');
  if (!layouts.reading) carryPanels(model, reading);
  return watched('reading', reading);
}

export const useDock = create<{ model: Model }>()(firstLayout);

export function choosePreset(preset: Preset): void {
  const { model } = useDock.getState();
  useSettings.getState().set({ preset });
  // A reload looks at the preset's own layout to see whether the course was in front.
  switchTo(baseLayout());
  if (layoutFor(model) === 'reading') switchTo('reading');
}

export function resetLayout(): void {
  const { preset, layouts, set } = useSettings.getState();
  set({ layouts: { ...layouts, [preset]: undefined, reading: undefined, stage: undefined } });
  choosePreset(preset);
}

// Only once an entry has ended, since it may pass through other activities.
useSession.subscribe(({ activity, entering, view }, before) => {
  if (entering || !before.entering || activity === null) return;
  const former = baseLayout();
  const hasSubject = view.labs.some(({ id, subject }) => id === view.labId && subject);
  useSettings.getState().set({ isAboutFaults: hasSubject || hasWideStage(activity) });
  if (baseLayout() === former) return;
  const { model } = useDock.getState();
  if (layoutFor(model) === 'reading') {
    // The chapter must keep its place, so only the layout that a reload begins with is brought up to date.
    const base = loadModel(baseLayout());
    carryPanels(model, base);
    return save(baseLayout(), base);
  }
  // The new layout moves the terminal, which loses its focus. Keys are kept only until one has it, so it gives it up now.
  const typing = document.querySelector<HTMLElement>('.terminal-panel :focus');
  typing?.blur();
  switchTo(baseLayout());
  if (typing) afterPaint(() => terminalOf(useSession.getState().activeMachine).focus());
});
