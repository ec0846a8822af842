import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quorate, temporaryFile } from './quorate';

test.each([
  ['apache-2025', '/var/www/html'],
  ['wordpress-2025', '/var/lib/mysql'],
  ['pgsql-drbd', '/var/lib/pgsql/data'],
  ['mariadb-drbd', '/var/lib/mysql'],
])('the card of %s leads out of a forgotten restorecon', { timeout: 600_000 }, async (lab, directory) => {
  const script = readFileSync(`labs/${lab}/solution.sh`, 'utf8').replace(/^(#|node1# restorecon ).*\n/gm, '');
  const { rc, stdout } = await quorate('lab', 'explain', lab, temporaryFile('attempt.sh', script));

  expect(rc).toBe(1);
  expect(stdout).toMatch(/SELinux/);
  expect(stdout).toMatch(new RegExp(`^ +node\\d# .*restorecon -R\\w* ${directory}`, 'm'));
});
