import { BAR_TONES, type Bar } from './lane-view';

const PRECEDENCE = Object.keys(BAR_TONES);

function uncovered(bar: Bar, cover: Bar): Bar[] {
  if (cover.to <= bar.from || cover.from >= bar.to) return [bar];

  const before = { ...bar, to: cover.from, isOpen: false };
  const after = { ...bar, from: cover.to };
  return [before, after].filter(({ from, to }) => from < to);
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
