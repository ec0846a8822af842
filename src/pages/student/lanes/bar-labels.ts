import { textWidth } from '../../../text/width';
import { BAR_TONES, type Bar, type Tone } from '../../../views/account/lanes/lane-view';
import type { Millis } from '../../../world/time';
import { barName, barText } from './bar-text';
import type { LaneMessages } from './messages';

export const LABEL_SIZE = 14;
const PADDING = 3;
/** Clears the arrow of a fencing, which stands at the end of its bar. */
const TAG_GAP = 5;
/** The label of a short bar may stand on these. */
const CALM: readonly Tone[] = ['good', 'off', 'idle'];

interface Extent {
  readonly left: number;
  readonly right: number;
}

export interface BarLabel extends Extent {
  readonly bar: Bar;
  readonly text: string;
  /** It stands beside its bar, which is too short for it. */
  readonly isBeside: boolean;
}

/** The pixels of a lane. `x` gives the nearer edge for a time outside it. */
export interface Track extends Extent {
  readonly x: (time: Millis) => number;
}

const isCalm = ({ kind }: Bar) => CALM.includes(BAR_TONES[kind]);
const overlap = (a: Extent, b: Extent) => a.left < b.right && b.left < a.right;
const extentOf = ({ from, to }: Bar, { x }: Track): Extent => ({ left: x(from), right: x(to) });

function* placesFor(bar: Bar, text: string, track: Track, taken: readonly Extent[]): Iterable<BarLabel> {
  const { left, right } = extentOf(bar, track);
  const width = textWidth(text, LABEL_SIZE) + 2 * PADDING;
  const at = (start: number, isBeside: boolean) => ({ bar, text, isBeside, left: start, right: start + width });

  const starts = [(left + right - width) / 2, ...taken.map((other) => other.right + PADDING)];
  for (const start of starts) if (start >= left && start + width <= right) yield at(start, false);
  if (isCalm(bar) || right <= track.left || left >= track.right) return;

  yield at(right + TAG_GAP, true);
  yield at(left - TAG_GAP - width, true);
}

/** The nodes wait for the same timeouts at the same time, and one label serves them all. */
const repeats = (bar: Bar, label: BarLabel, t: LaneMessages) =>
  bar.timeout !== undefined &&
  barText(bar, t) === barText(label.bar, t) &&
  Math.abs(bar.from - label.bar.from) < 0.05 * (bar.timeout.until - bar.timeout.since);

/** Finds room for the labels of each lane's bars. A label that doesn't fit loses its length, and is then left out. */
export function labelBars(lanes: readonly (readonly Bar[])[], track: Track, t: LaneMessages): BarLabel[][] {
  const labelled: BarLabel[][] = [];

  for (const bars of lanes) {
    const labels: BarLabel[] = [];
    const busy = bars.filter((bar) => !isCalm(bar));
    const isFree = (place: BarLabel) =>
      place.left >= track.left &&
      place.right <= track.right &&
      !labels.some((other) => overlap(place, other)) &&
      !(place.isBeside && busy.some((other) => overlap(place, extentOf(other, track))));

    for (const bar of [...busy, ...bars.filter(isCalm)]) {
      const isObvious = bar.kind === 'serving' && !bar.subject;
      if (isObvious || labelled.flat().some((label) => repeats(bar, label, t))) continue;

      const places = [barText(bar, t), barName(bar, t)].flatMap((text) => [...placesFor(bar, text, track, labels)]);
      const place = places.find(isFree);
      if (place) labels.push(place);
    }
    labelled.push(labels);
  }

  return labelled;
}
