import { type Action, Actions, type IJsonModel, Model } from 'flexlayout-react';
import { create } from 'zustand';
import type { PublicView } from '../../../engine/view';
import { useSession } from '../../shared/state/session';
import { type Preset, useSettings } from '../../shared/state/settings';
import { LARGER, useHasSlides } from '../classroom/presenting';
import { carriedOver } from './earlier-layouts';
import {
  addExtra,
  addTimeline,
  extrasOf,
  frontTabsOf,
  isBelowTerminals,
  pinLab,
  selectTab,
  showTabStrips,
} from './extra-tabs';
import { FAULTS_SHARE, useFaultsView } from './faults-view';
import { presetLayout } from './layouts';
import { machineNames } from './machine-order';
import type { Screen } from './screen';
import { type Contents, studentLayout } from './student-layout';
import { COURSE_MACHINES, TIMELINE, terminalTabId } from './tabs';
import { machinesOf, syncTerminalTabs } from './terminal-tabs';
import { useIsTimelineOpen } from './time-shown';

export const PRESETS: readonly Preset[] = ['student', 'stage', 'reading', 'two-terminals', 'picture-first', 'timeline'];

/** More guests than this don't fit side by side in the usual picture. */
const GUESTS_MAX = 4;

const screen = (): Screen => ({
  width: innerWidth,
  height: innerHeight,
  fontSize: useSettings.getState().fontSize + (useHasSlides.getState() ? LARGER : 0),
});

/** The default layout follows the screen and the activity, until the user arranges it. */
function isFitted(): boolean {
  const { preset, isArranged } = useSettings.getState();
  return preset === 'student' && !isArranged;
}

const isPictureWide = ({ labs, labId, machines }: PublicView): boolean =>
  (labs.find(({ id }) => id === labId)?.subject ?? 'cluster') !== 'cluster' ||
  Object.values(machines).filter(({ kind }) => kind === 'guest').length > GUESTS_MAX;

/** What a model shows, and what the activity needs besides. */
function contentsOf(model: Model | undefined): Contents {
  const { view, activeMachine } = useSession.getState();
  const known = machineNames(view);
  return {
    machines: known.length > 0 ? known : model ? machinesOf(model) : COURSE_MACHINES,
    extras: model ? extrasOf(model) : [],
    front: [...(model ? frontTabsOf(model) : []), terminalTabId(activeMachine)],
    isPictureWide: isPictureWide(view),
    hasTimeline: useIsTimelineOpen.getState(),
    hasSlides: useHasSlides.getState(),
    faultsShare: FAULTS_SHARE[useFaultsView.getState().view].belowTerminals,
  };
}

/** With `shown`, the panels that both have stay mounted. */
function storedModel(preset: Preset, shown?: Model): Model | undefined {
  const saved = useSettings.getState().layouts[preset] as IJsonModel | undefined;
  try {
    const model = saved && Model.fromJson(saved, shown);
    if (model) pinLab(model);
    return model;
  } catch {
    // The layout was saved by an incompatible version.
    return undefined;
  }
}

/** The layout that was last fitted, without the choice of tabs in front. */
let fitted = '';

/** `shown` itself if it still fits. */
function fittedModel(contents: Contents, shown?: Model): Model {
  const layout = studentLayout(screen(), contents);
  const key = JSON.stringify(layout, (name, value) => (name === 'selected' ? undefined : value));
  if (shown && key === fitted) return shown;
  fitted = key;
  return Model.fromJson(layout, shown);
}

/** The chosen preset, with the optional panels that `shown` has open. */
function presetModel(shown?: Model): Model {
  const { preset } = useSettings.getState();
  fitted = '';
  if (isFitted()) return fittedModel(contentsOf(shown ?? storedModel(preset)), shown);
  const contents = contentsOf(shown);
  const model =
    storedModel(preset, shown) ??
    Model.fromJson(preset === 'student' ? studentLayout(screen(), contents) : presetLayout(preset, screen()), shown);
  if (!shown) return model;
  for (const name of extrasOf(model)) if (!contents.extras.includes(name)) model.doAction(Actions.deleteTab(name));
  for (const name of contents.extras) addExtra(model, name, false);
  for (const id of [...contents.extras.filter((name) => contents.front.includes(name)), ...contents.front.slice(-1)])
    selectTab(model, id);
  return model;
}

/** Gives a layout that stays as the user left it the tabs that the activity needs. */
function complete(model: Model): void {
  const machines = machineNames(useSession.getState().view);
  if (machines.length > 0) syncTerminalTabs(model, machines);
  if (useIsTimelineOpen.getState()) addTimeline(model);
  else if (useSettings.getState().preset === 'student' && isBelowTerminals(model, TIMELINE))
    model.doAction(Actions.deleteTab(TIMELINE));
}

let isUpdating = false;

/** Brings the dock up to date and saves it. `change` gives the model to go on with. */
function update(change: (shown: Model) => Model = (shown) => shown): void {
  // The changes made here would otherwise call it again.
  if (isUpdating) return;
  isUpdating = true;
  try {
    const shown = useDock.getState().model;
    const changed = change(shown);
    const refits = isFitted() && !changed.getMaximizedTabset();
    const model = refits ? fittedModel(contentsOf(changed), changed) : changed;
    if (!refits) complete(model);
    const { preset, layouts, hasPanelTabs = false, set } = useSettings.getState();
    showTabStrips(model, hasPanelTabs);
    if (model !== shown) useDock.setState(watched(model));
    set({ layouts: { ...layouts, [preset]: model.toJson() } });
  } finally {
    isUpdating = false;
  }
}

function watched(model: Model): { model: Model } {
  model.addChangeListener(() => update());
  return { model };
}

function firstLayout(): { model: Model } {
  const settings = useSettings.getState();
  if (settings.isArranged === undefined) settings.set(carriedOver(settings));
  const model = presetModel();
  if (!isFitted()) complete(model);
  showTabStrips(model, useSettings.getState().hasPanelTabs ?? false);
  return watched(model);
}

/** Any change may replace the model, so ask for it again after each. */
export const useDock = create<{ model: Model }>()(firstLayout);

/** Every change of the dock is saved in the settings, so a component can follow this with `useSettings`. */
export function isInSight(id: string): boolean {
  const { model } = useDock.getState();
  const maximized = model.getMaximizedTabset();
  return maximized ? maximized.getSelectedNode()?.getId() === id : frontTabsOf(model).includes(id);
}

/** The browser shares the terminals' place, and a link may have asked for it. */
export const isBrowserInFront = (): boolean => frontTabsOf(useDock.getState().model).includes('browser');

export function choosePreset(preset: Preset): void {
  useSettings.getState().set({ preset });
  update(presetModel);
}

export function resetLayout(): void {
  const { preset, layouts, isArranged, set } = useSettings.getState();
  set({ layouts: { ...layouts, [preset]: undefined }, isArranged: isArranged && preset !== 'student' });
  update(presetModel);
}

/** Is told what the user is about to do to the dock. */
export function noteArranging(action: Action): Action {
  const { preset, set } = useSettings.getState();
  const arranges = action.type === Actions.MOVE_NODE || action.type === Actions.ADJUST_WEIGHTS;
  if (arranges && preset === 'student') set({ isArranged: true });
  return action;
}

const needsOf = (view: PublicView) => `${isPictureWide(view)} ${Object.keys(view.machines)}`;

useSession.subscribe(({ view }, before) => {
  if (view !== before.view && needsOf(view) !== needsOf(before.view)) update();
});
useSettings.subscribe(({ fontSize, hasPanelTabs }, before) => {
  if (fontSize !== before.fontSize || hasPanelTabs !== before.hasPanelTabs) update();
});
useIsTimelineOpen.subscribe(() => update());
useHasSlides.subscribe(() => update());
useFaultsView.subscribe(() => update());
addEventListener('resize', () => isFitted() && update());
