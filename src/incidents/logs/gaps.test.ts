import { expect, test } from 'vitest';
import { LogFacts } from './facts';
import { logGaps } from './gaps';
import { mergeLogs } from './merge';

function gapsIn(...transitions: (readonly [node: string, number: number])[]) {
  const lines = transitions.map(
    ([node, number], minute) =>
      `2024-03-01T12:0${minute}:00+00:00 ${node} pacemaker-schedulerd[7]: notice: Calculated transition ${number}, saving inputs in /var/lib/pacemaker/pengine/pe-input-${minute}.bz2\n`,
  );
  const merged = mergeLogs([{ path: 'messages', text: lines.join(''), time: 0, isFromArchive: false }], [], () => {});
  return logGaps(new LogFacts(merged.lines, new Map()));
}

test('a skipped transition is a gap between its neighbours', () => {
  expect(gapsIn(['a', 4], ['a', 5], ['a', 9])).toEqual([
    { node: 'a', from: Date.UTC(2024, 2, 1, 12, 1), to: Date.UTC(2024, 2, 1, 12, 2) },
  ]);
});

test('a restarted scheduler and another DC are no gap', () => {
  expect(gapsIn(['a', 4], ['b', 17], ['b', 18], ['a', 0], ['a', 1])).toEqual([]);
});
