import { create } from 'zustand';
import { onShowLab } from '../../shared/state/actions';
import { onActivityEnd } from '../../shared/state/activity';
import { usePage } from '../pages';
import { type ExtraName, extraNamed } from './extras';
import { type FaultsView, useFaultsView } from './faults-view';
import { showPanel, useChoices } from './layout';
import { LAB, TIMELINE } from './tabs';
import { showTime, showTimeline, useIsTimelineOpen } from './time-shown';

/** Opens and closes the optional panels. */

/** The panel that was requested last. The narrow layout, which has no dock, follows this. */
export const useRequestedPanel = create<{ asked: { name: string } | null }>()(() => ({ asked: null }));

/** The panel that takes the focus as soon as it is shown. */
export const usePanelToFocus = create<{ name: string | null }>()(() => ({ name: null }));

export const isOpen = (name: ExtraName): boolean => useChoices.getState().extras.includes(name);

export const useIsOpen = (name: ExtraName): boolean => useChoices(({ extras }) => extras.includes(name));

const isBesideLab = (name: string) => extraNamed(name)?.place === LAB;

function bringToFront(name: string): void {
  useRequestedPanel.setState({ asked: { name } });
  showPanel(name);
}

/** Brings an optional panel to the front and gives it the focus, adding its tab if necessary. */
export function openExtra(name: ExtraName): void {
  if (extraNamed(name)?.isActivity) closeExtras((other) => other !== name);
  // The lab's place has at most one other tab, so that the lab's own stays in sight.
  else if (isBesideLab(name)) closeExtras((other) => other !== name && isBesideLab(other));
  if (!isOpen(name)) useChoices.setState(({ extras }) => ({ extras: [...extras, name] }));
  bringToFront(name);
  usePanelToFocus.setState({ name });
}

export function openFaults(view: FaultsView): void {
  useFaultsView.setState({ view });
  // A fault may have to come at the right moment.
  if (view === 'inject') showTime();
  openExtra('faults');
}

export function openTimeline(): void {
  showTimeline();
  bringToFront(TIMELINE);
}

export function closeTimeline(): void {
  useIsTimelineOpen.setState(false);
  forget([TIMELINE]);
}

function forget(names: readonly string[]): void {
  const stays = (name: string | null) => !names.includes(name ?? '');
  useChoices.setState(({ extras, front, maximized }) => ({
    extras: extras.filter(stays),
    front: front.filter(stays),
    maximized: stays(maximized) ? maximized : null,
  }));
}

export function closeExtras(isOver: (name: string) => boolean): void {
  const names = useChoices.getState().extras.filter(isOver);
  if (names.length === 0) return;

  forget(names);
  // Otherwise a reload would open it again.
  if (usePage.getState().page === null && new RegExp(`^#(${names.join('|')})(=[^&]*)?$`).test(location.hash))
    history.replaceState(null, '', location.pathname + location.search);
}

export function closeExtra(name: ExtraName): void {
  closeExtras((other) => other === name);
  useRequestedPanel.setState({ asked: { name: LAB } });
}

/** Brings the lab panel to the front, and closes the optional panels. */
export function showLab(): void {
  closeExtras(() => true);
  bringToFront(LAB);
}

onShowLab((unlessOthersOpen) => {
  if (!unlessOthersOpen || useChoices.getState().extras.length === 0) showLab();
});
onActivityEnd(() => {
  // In the next activity the timeline opens behind the picture again, unless it is asked for.
  if (!useIsTimelineOpen.getState()) forget([TIMELINE]);

  const front = useChoices.getState().front.find((name) => name === LAB || isBesideLab(name)) ?? LAB;
  if (extraNamed(front)?.isActivity) closeExtras((name) => name !== front);
  else showLab();
});
