import { expect, test } from 'vitest';
import { errorExcerpt } from './error-excerpt';

test.each([
  ['Assumed agent name\r\n\x1b[31mError: invalid option\r\nError: more\r\n', 'Error: invalid option\nError: more'],
  ['Cluster name: web\r\nNode List:\r\n  * Node ha2: UNCLEAN (offline)\r\n', '* Node ha2: UNCLEAN (offline)'],
  ['cat: x: No such file or directory\r\n', 'cat: x: No such file or directory'],
])('the excerpt of %j begins at the error', (output, excerpt) => {
  expect(errorExcerpt(output)).toBe(excerpt);
});
