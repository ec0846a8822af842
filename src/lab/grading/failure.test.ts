import { expect, test } from 'vitest';
import { noResource } from './failure';

test.each([
  ['mysql|pgsql|systemd:mariadb port=1', 'No mysql resource, or an alternative to it, has port=1.'],
  ['mysql|pgsql', 'There is no such resource: mysql, or an alternative to it'],
  ['Filesystem directory~/srv', 'No Filesystem resource has directory=/srv.'],
  ['apache testregex=a|b', 'No apache resource has testregex=a|b.'],
])('the missing resource %s is reported as: %s', (selector, reason) => {
  expect(noResource(selector).reason.en).toBe(reason);
});
