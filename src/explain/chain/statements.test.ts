import { expect, test } from 'vitest';
import { factText } from './statements';

const RIGHT = 'a=1\nb=2\nc=3\nd=4\n';

test.each([
  ['one line', 'a=1\nb=9\nc=3\nd=4\n', 'On node1, /etc/app has the line `b=9`.'],
  ['a missing line', 'a=1\nb=2\nd=4\n', 'On node1, /etc/app lacks a line that is needed.'],
  ['two lines', 'a=01\nb=2\nc=9\nd=4\n', 'The file /etc/app needs a change.'],
  ['a line and a missing one', 'a=01\nb=2\nd=4\n', 'The file /etc/app needs a change.'],
  ['a block', 'a=1\nx\ny\nz\nd=4\n', 'The file /etc/app needs a change.'],
])("a file's line is named only if it is the only difference: %s", (_, now, expected) => {
  const difference = { subject: 'node1', key: 'file /etc/app content', now, was: { now: RIGHT } };

  expect(factText([difference])?.en).toBe(expected);
});
