import { textWidth } from '../../../text/width';
import { BAR_TONES, type Bar, type Tone } from '../../../views/account/lanes/lane-view';
import type { Millis } from '../../../world/time';
import { barName, barText } from './bar-text';
import type { LaneMessages } from './messages';

export const LABEL_SIZE = 14;
export const BAR_GAP = 1.5;
const PADDING = 3;
/** Between a bar and a label beside it, which points to the bar. */
export const TAG_GAP = 9;
/** The label of a short bar may stand on these. */
const CALM: readonly Tone[] = ['good', 'off', 'idle'];

interface Extent {
  readonly left: number;
  readonly right: number;
}

export interface BarLabel extends Extent {
  readonly bar: Bar;
  readonly text: string;
  /** Where it stands if its bar is too short for it. */
  readonly side?: 'left' | 'right';
}

/** The pixels of a lane. `x` gives the nearer edge for a time outside it. */
export interface Track extends Extent {
  readonly x: (time: Millis) => number;
}

const isCalm = ({ kind }: Bar) => CALM.includes(BAR_TONES[kind]);

/** An outage or a fencing is drawn even if it is over in an instant. */
export function isVisible(bar: Bar, { x }: Track): boolean {
  const tone = BAR_TONES[bar.kind];
  return x(bar.to) - x(bar.from) > (tone === 'bad' || tone === 'right' ? 0 : BAR_GAP);
}

const lengthOf = ({ from, to }: Bar) => to - from;
const overlap = (a: Extent, b: Extent) => a.left < b.right && b.left < a.right;
const extentOf = ({ from, to }: Bar, { x }: Track): Extent => ({ left: x(from), right: x(to) });

/** A label is taken for the name of the bar that it stands on, unless that is a long and lasting state. */
function obscures(label: Extent, bar: Bar, track: Track): boolean {
  const { left, right } = extentOf(bar, track);
  const hidden = Math.min(label.right, right) - Math.max(label.left, left);
  if (hidden <= 0 || bar.kind === 'serving') return false;

  return !isCalm(bar) || bar.kind === 'booting' || 2 * hidden > right - left;
}

const widthOf = (text: string) => textWidth(text, LABEL_SIZE) + 2 * PADDING;

function placesInside(bar: Bar, text: string, track: Track, taken: readonly Extent[]): BarLabel[] {
  const { left, right } = extentOf(bar, track);
  const width = widthOf(text);

  return [(left + right - width) / 2, ...taken.map((other) => other.right + PADDING)]
    .filter((start) => start >= left && start + width <= right)
    .map((start) => ({ bar, text, left: start, right: start + width }));
}

function placesBeside(bar: Bar, text: string, track: Track): BarLabel[] {
  const { left, right } = extentOf(bar, track);
  const width = widthOf(text);

  return [
    { bar, text, side: 'right', left: right + TAG_GAP, right: right + TAG_GAP + width },
    { bar, text, side: 'left', left: left - TAG_GAP - width, right: left - TAG_GAP },
  ];
}

/** A label beside its bar hides part of the lane, so only a bar that decides something gets one. */
function isDecisive(bar: Bar, lane: readonly Bar[]): boolean {
  const tone = BAR_TONES[bar.kind];
  if (tone === 'bad') return !lane.some((other) => BAR_TONES[other.kind] === tone && lengthOf(other) > lengthOf(bar));
  if (bar.isPartial) return false;

  const endsInPowerCut = lane.some(({ kind, from }) => kind === 'off' && from === bar.to);
  return (
    bar.timeout !== undefined ||
    tone === 'right' ||
    ['paused', 'reconnect'].includes(bar.kind) ||
    (tone === 'waiting' && endsInPowerCut)
  );
}

/** The best first. An outage's length is worth more than a place inside its bar. */
function* placesFor(
  bar: Bar,
  lane: readonly Bar[],
  track: Track,
  taken: readonly Extent[],
  t: LaneMessages,
): Generator<BarLabel> {
  const texts = [barText(bar, t), barName(bar, t), t.short[bar.kind] ?? []].flat();
  const inside = (text: string) => placesInside(bar, text, track, taken);
  const beside = (text: string) => (isDecisive(bar, lane) ? placesBeside(bar, text, track) : []);

  if (bar.kind === 'down') {
    for (const text of texts) yield* [...inside(text), ...beside(text)];
    return;
  }

  for (const text of texts) yield* inside(text);
  for (const text of texts) yield* beside(text);
}

/** One label serves the nodes that wait for a timeout together, and all bars that their look gives away. */
function repeats(bar: Bar, label: BarLabel, t: LaneMessages): boolean {
  if (bar.kind !== label.bar.kind || barText(bar, t) !== barText(label.bar, t)) return false;
  if (!bar.timeout) return ['off', 'fence-agent', 'serving'].includes(bar.kind);

  return Math.abs(bar.from - label.bar.from) < 0.05 * (bar.timeout.until - bar.timeout.since);
}

/** Finds room for the labels of each lane's bars. A label that doesn't fit loses its length, and is then left out. */
export function labelBars(lanes: readonly (readonly Bar[])[], track: Track, t: LaneMessages): BarLabel[][] {
  const labelled: BarLabel[][] = [];

  for (const lane of lanes) {
    const bars = lane.filter((bar) => isVisible(bar, track));
    const labels: BarLabel[] = [];
    const busy = bars.filter((bar) => !isCalm(bar));
    const isFree = (place: BarLabel) =>
      place.left >= track.left &&
      place.right <= track.right &&
      !labels.some((other) => overlap(place, other)) &&
      !(place.side && bars.some((other) => obscures(place, other, track)));

    for (const bar of [...busy, ...bars.filter(isCalm)]) {
      const isObvious = bar.kind === 'serving' && !bar.subject;
      if (isObvious || [...labelled.flat(), ...labels].some((label) => repeats(bar, label, t))) continue;

      for (const place of placesFor(bar, bars, track, labels, t)) {
        if (!isFree(place)) continue;

        labels.push(place);
        break;
      }
    }
    labelled.push(labels);
  }

  return labelled;
}
