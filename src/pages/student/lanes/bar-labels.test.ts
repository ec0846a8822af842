import { expect, test } from 'vitest';
import type { Bar } from '../../../views/account/lanes/lane-view';
import { labelBars } from './bar-labels';
import { laneMessages } from './messages';

const token: Bar = { kind: 'token', from: 0, to: 3650, timeout: { since: 0, until: 3650 } };
const consensus: Bar = { kind: 'consensus', from: 3650, to: 8030, timeout: { since: 3650, until: 8030 } };

/** Ten seconds on a track of this width. */
function labelsOf(width: number, ...lanes: Bar[][]) {
  const track = { left: 0, right: width, x: (time: number) => (width * time) / 10_000 };

  return labelBars(lanes, track, laneMessages.en).map((labels) =>
    labels.map(({ text, side }) => (side ? `${text} (${side})` : text)),
  );
}

test('a timeout has its length where there is room, and otherwise only its name', () => {
  expect(labelsOf(600, [token, consensus])).toEqual([['token 3.65 s', 'consensus 4.38 s']]);
  expect(labelsOf(200, [token, consensus])).toEqual([['token', 'consensus']]);
});

test('nodes that wait together share a label', () => {
  expect(labelsOf(600, [token], [token, consensus])).toEqual([['token 3.65 s'], ['consensus 4.38 s']]);
});

test('a short outage is labelled beside its bar, and one that lasts has no length', () => {
  const down: Bar = { kind: 'down', from: 9500, to: 9800 };

  expect(labelsOf(600, [down])).toEqual([['down 0.3 s (left)']]);
  expect(labelsOf(600, [{ ...down, from: 0, isOpen: true }])).toEqual([['down']]);
});

test('a label beside its bar is left out rather than hide a boot', () => {
  const delay: Bar = { kind: 'fence-delay', from: 0, to: 200, timeout: { since: 0, until: 5000 } };

  expect(labelsOf(600, [delay, { kind: 'booting', from: 200, to: 1700 }])).toEqual([['boot']]);
  expect(labelsOf(600, [delay, { kind: 'off', from: 200, to: 10_000 }])).toEqual([['delay 5 s (right)', 'off']]);
});
