import type { IJsonRowNode } from 'flexlayout-react';
import { extraNamed } from './extras';
import { type Choices, THREE_COLUMNS } from './student-layout';
import { childrenOf, panesIn, placesIn, type StoredPart } from './terminals/stored-panes';

/*
 * Up to 1.4.0, the settings held a whole flexlayout model for each of several presets, in which any panel could be anywhere.
 * What remains of the one that was shown: the open panels, the widths of the three columns, and the terminals' splits.
 */

interface EarlierSettings {
  readonly preset?: unknown;
  readonly layouts: object;
  /** Whether the user had rearranged the preset `student`. Settings from before 1.0 don't say. */
  readonly isArranged?: unknown;
  /** Before 1.0: whether that preset was last shown as `stage`. */
  readonly isAboutFaults?: unknown;
}

const firstPanelOf = (column: StoredPart) => placesIn(column).flatMap(childrenOf)[0]?.component;

/** Before 1.0, the text and the picture had one of these ratios until a divider was dragged. */
const DEFAULT_RATIOS = [49 / 51, 28 / 30];

function draggedSizes(root: StoredPart, isArranged: unknown): Choices['sizes'] {
  const columns = childrenOf(root);
  if (columns.map(firstPanelOf).join() !== 'lab,terminal,picture') return {};

  const weights = columns.map(({ weight = 100 }) => weight);
  const [text = 0, , picture = 0] = weights;
  const isDragged = isArranged ?? DEFAULT_RATIOS.every((ratio) => Math.abs(text / picture - ratio) > 1e-6);
  return isDragged ? { [THREE_COLUMNS]: weights } : {};
}

export function convertLayout(settings: EarlierSettings): { choices: Choices; panes?: IJsonRowNode } {
  const { preset = 'student', layouts, isArranged, isAboutFaults } = settings;
  const shown = preset === 'student' && isAboutFaults && isArranged === undefined ? 'stage' : preset;
  const root: StoredPart = new Map(Object.entries(layouts)).get(String(shown))?.layout ?? {};

  const places = placesIn(root);
  const isKnown = (id: string | undefined): id is string => extraNamed(id ?? '') !== undefined;
  const idsOf = (tabs: readonly (StoredPart | undefined)[]) => tabs.map((tab) => tab?.id).filter(isKnown);
  const choices = {
    extras: idsOf(places.flatMap(childrenOf)),
    front: idsOf(places.map((place) => childrenOf(place)[place.selected ?? 0])),
    sizes: draggedSizes(root, isArranged),
  };
  return { choices, panes: panesIn(root) };
}
