import { expect, test } from 'vitest';
import { lineOn } from '../repair/typing';
import { leaveOut } from './edit';
import { withoutBlamed } from './smaller';

test('of several lines that are left out, the first may be harmless', () => {
  const first = lineOn('node1', 'pcs node maintenance');
  const second = lineOn('node2', 'pcs node maintenance');

  expect(withoutBlamed(leaveOut([first, second], 1))).toEqual(leaveOut([second], 1));
  expect(withoutBlamed(leaveOut([second], 1))).toBeUndefined();
});
