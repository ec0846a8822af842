import { expect, test } from 'vitest';
import { errorExcerpt } from './error-excerpt';

test.each([
  ['Assumed agent name\r\n\x1b[31mError: invalid option\r\nError: more\r\n', 'Error: invalid option\nError: more'],
  ['cat: x: No such file or directory\r\n', 'cat: x: No such file or directory'],
])('the excerpt of %j begins at the error', (output, excerpt) => {
  expect(errorExcerpt(output)).toBe(excerpt);
});
