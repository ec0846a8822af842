import { expect, test } from 'vitest';
import { placeLabels } from './strip-labels';

test('of two labels that would overlap, the first is kept', () => {
  const labels = [
    { text: 'moved', centre: 220 },
    { text: 'fencing', centre: 200 },
    { text: 'waiting', centre: 90 },
  ];

  expect(placeLabels(labels, 300)).toEqual([labels[0], labels[2]]);
});

test('a label at the end of the track moves inwards, and one that is wider than the track is left out', () => {
  const label = { text: 'node1 응답 대기', centre: 300 };

  expect(placeLabels([label], 300)[0]?.centre).toBeLessThan(270);
  expect(placeLabels([label], 80)).toEqual([]);
});
