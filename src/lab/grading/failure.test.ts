import { expect, test } from 'vitest';
import { noResource } from './failure';

test.each([
  ['mysql|pgsql|systemd:mariadb port=1', 'No mysql resource or equivalent has port=1.'],
  ['heartbeat:tomcat|systemd:tomcat', 'The cluster has no tomcat resource or equivalent.'],
  ['Filesystem directory~/srv', 'No Filesystem resource has directory=/srv.'],
  ['apache testregex=a|b', 'No apache resource has testregex=a|b.'],
  ['stonith', 'The cluster has no fence device.'],
])('the missing resource %s is reported as: %s', (selector, reason) => {
  expect(noResource(selector).reason.en).toBe(reason);
});
