import { BAR_TONES, type Bar } from './lane-view';

const PRECEDENCE = Object.keys(BAR_TONES);

/** Two sources of one wait differ by a few milliseconds, and the difference is no bar of its own. */
const REMAINDER_MS_MIN = 30;

function uncovered(bar: Bar, cover: Bar): Bar[] {
  if (cover.to <= bar.from || cover.from >= bar.to) return [bar];

  const overlap = Math.min(bar.to, cover.to) - Math.max(bar.from, cover.from);
  const isPartial = bar.isPartial || overlap >= REMAINDER_MS_MIN;
  const before = { ...bar, to: cover.from, isOpen: false, isPartial };
  const after = { ...bar, from: cover.to, isPartial };
  return [before, after].filter(({ from, to }) => to - from >= REMAINDER_MS_MIN);
}

/** Lays overlapping bars out in one lane. */
export function layered(bars: readonly Bar[]): Bar[] {
  const ranked = bars
    .filter(({ from, to }) => from < to)
    .sort((a, b) => PRECEDENCE.indexOf(a.kind) - PRECEDENCE.indexOf(b.kind));
  const placed: Bar[] = [];

  for (const bar of ranked) {
    let pieces = [bar];
    for (const cover of placed) pieces = pieces.flatMap((piece) => uncovered(piece, cover));
    placed.push(...pieces);
  }

  return placed.sort((a, b) => a.from - b.from);
}
