import { useSettings } from '../../shared/state/settings';
import { convertLayout } from './earlier-layouts';
import { extraNamed } from './extras';
import type { Choices } from './student-layout';
import { useKeptTerminals } from './terminals/kept';

const textsIn = (list: unknown): string[] =>
  Array.isArray(list) ? list.filter((each) => typeof each === 'string') : [];

const areWeights = (list: unknown): list is number[] => Array.isArray(list) && list.every((weight) => weight > 0);

/** Replaces the settings that 1.4.0 and earlier had for their layouts. */
function convertEarlierSettings(): void {
  const stored: ReturnType<typeof useSettings.getState> & Record<string, unknown> = { ...useSettings.getState() };
  const { preset, layouts, isArranged, isAboutFaults, hasPanelTabs: _hasPanelTabs, ...settings } = stored;
  if (!layouts) return;

  const { choices, panes } = convertLayout({ preset, layouts, isArranged, isAboutFaults });
  useSettings.setState({ ...settings, layout: choices }, true);
  if (panes) useKeptTerminals.setState({ panes });
}

/** What the user had done to the workspace on the last visit. Anything that is damaged is left out. */
export function storedChoices(): Choices {
  convertEarlierSettings();
  const { extras, front, sizes } = (useSettings.getState().layout ?? {}) as Partial<Choices>;
  return {
    extras: textsIn(extras).filter(extraNamed),
    front: textsIn(front),
    sizes: Object.fromEntries(Object.entries(sizes ?? {}).filter(([, weights]) => areWeights(weights))),
  };
}
