import { expect, test } from 'vitest';
import type { RefusalView } from '../../../../views/refusal-view';
import { shownRefusals } from './shown-refusals';

test('a daemon’s refusal is left to the details', () => {
  const typed = { id: 'ssh', isTyped: true } as RefusalView;
  const retry = { id: 'iscsi-login', isTyped: false } as RefusalView;

  expect(shownRefusals([typed, retry], 'overview')).toEqual([typed]);
  expect(shownRefusals([typed, retry], 'details')).toEqual([typed, retry]);
});

test('so is one from which the user has moved on', () => {
  const earlier = { id: 'mount', isTyped: true, isEarlier: true } as RefusalView;

  expect(shownRefusals([earlier], 'overview')).toEqual([]);
  expect(shownRefusals([earlier], 'details')).toEqual([earlier]);
});
