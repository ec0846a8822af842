import { expect, test } from 'vitest';
import { statementOf } from './statement';

test.each([
  ['60', '060'],
  ['0', '000'],
  ['644', '644'],
  ['4755', '4755'],
])('the mode %s is shown as %s', (mode, shown) => {
  expect(statementOf('file /srv/notes mode', mode).en).toBe(`the mode of /srv/notes is ${shown}`);
});
