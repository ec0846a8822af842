import { type IJsonModel, Model, TabSetNode } from 'flexlayout-react';
import { create } from 'zustand';
import type { PublicView } from '../../../engine/view';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { useHasSlides, usePresenting } from '../classroom/presenting';
import { FAULTS_SHARE, useFaultsView } from './faults-view';
import { hasText } from './has-text';
import { presentedFontSize } from './screen';
import { storedChoices } from './stored-layout';
import { type Choices, type Contents, studentLayout } from './student-layout';
import { useIsTimelineOpen } from './time-shown';

/** The workspace's layout is derived from the screen, the activity and these choices, after every change of one. */
export const useChoices = create<Choices & Pick<Contents, 'maximized'>>()(() => ({
  ...storedChoices(),
  maximized: null,
}));

/** More guests than this don't fit side by side in the usual picture. */
const GUESTS_MAX = 4;

const isPictureWide = ({ labs, labId, machines }: PublicView): boolean =>
  (labs.find(({ id }) => id === labId)?.subject ?? 'cluster') !== 'cluster' ||
  Object.values(machines).filter(({ kind }) => kind === 'guest').length > GUESTS_MAX;

function fittedLayout(): IJsonModel {
  const { view } = useSession.getState();
  const { fontSize } = useSettings.getState();
  const isPresenting = usePresenting.getState();
  const screen = {
    width: innerWidth,
    height: innerHeight,
    fontSize: isPresenting ? presentedFontSize(fontSize, innerWidth) : fontSize,
  };
  return studentLayout(screen, {
    ...useChoices.getState(),
    hasText: hasText(view, isPresenting),
    isPictureWide: isPictureWide(view),
    hasTimeline: useIsTimelineOpen.getState(),
    isPresenting,
    hasSlides: useHasSlides.getState(),
    faultsShare: FAULTS_SHARE[useFaultsView.getState().view],
  });
}

interface DockState {
  readonly model: Model;
  /** The JSON that the model was made of. */
  readonly source: string;
  /** The ids of the panels that can be seen. */
  readonly inSight: readonly string[];
}

function panelsInSight(model: Model): string[] {
  const places: TabSetNode[] = [];
  model.visitNodes((node) => node instanceof TabSetNode && places.push(node));
  const maximized = model.getMaximizedTabset();
  return (maximized ? [maximized] : places).flatMap((place) => place.getSelectedNode()?.getId() ?? []);
}

/** Returns `shown` itself if it still fits. Otherwise the panels that both have stay mounted. */
function fitted(shown?: DockState): DockState {
  const layout = fittedLayout();
  const source = JSON.stringify(layout);
  if (source === shown?.source) return shown;
  const model = Model.fromJson(layout, shown?.model);
  return { model, source, inSight: panelsInSight(model) };
}

export const useDock = create<DockState>()(() => fitted());

const refit = () => useDock.setState(fitted);

export const isInSight = (id: string): boolean => useDock.getState().inSight.includes(id);

export const useIsInSight = (id: string): boolean => useDock(({ inSight }) => inSight.includes(id));

/** The browser shares the terminals' place, and a link may have asked for it. */
export const isBrowserInFront = (): boolean => isInSight('browser');

/** Brings a panel into sight. */
export function showPanel(id: string): void {
  const { front, maximized } = useChoices.getState();
  useChoices.setState({
    front: [id, ...front.filter((other) => other !== id)],
    maximized: maximized === id ? id : null,
  });
}

/** Gives a panel the whole workspace, or returns it to its place. */
export function toggleMaximized(id: string): void {
  showPanel(id);
  useChoices.setState(({ maximized }) => ({ maximized: maximized === id ? null : id }));
}

export function keepSizes(row: string, weights: readonly number[]): void {
  useChoices.setState(({ sizes }) => ({ sizes: { ...sizes, [row]: weights } }));
}

export function resetSizes(): void {
  useChoices.setState({ sizes: {}, maximized: null });
}

const needsOf = (view: PublicView) => `${isPictureWide(view)} ${hasText(view, usePresenting.getState())}`;

useChoices.subscribe(({ extras, front, sizes }) => {
  refit();
  useSettings.getState().set({ layout: { extras, front, sizes } });
});
useSession.subscribe(({ view }, before) => {
  if (view !== before.view && needsOf(view) !== needsOf(before.view)) refit();
});
useSettings.subscribe(({ fontSize }, before) => {
  if (fontSize !== before.fontSize) refit();
});
for (const store of [useIsTimelineOpen, usePresenting, useHasSlides, useFaultsView]) store.subscribe(refit);
addEventListener('resize', refit);
