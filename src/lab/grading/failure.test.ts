import { expect, test } from 'vitest';
import { noResource } from './failure';

test.each([
  ['mysql|pgsql|systemd:mariadb port=1', 'mysql port=1, or an alternative to it'],
  ['Filesystem directory~/srv', 'Filesystem directory=/srv'],
  ['apache testregex=a|b', 'apache testregex=a|b'],
])('the missing resource %s is named as %s', (selector, name) => {
  expect(noResource(selector).reason.en).toBe(`There is no such resource: ${name}`);
});
