import { expect, test } from 'vitest';
import { baselineOf } from '../../../analysis/stress/baseline';
import type { LabPromise } from '../../format/model';
import { startWorld } from '../../worlds/worlds';
import { tinyLab, typed } from '../testing';
import { missingContent } from './content';

const world = 'after-practice-pair';

async function complaintAfter(command: string, fields: object = {}) {
  const promises = [{ served: '192.168.90.200', under: ['power-off'], ...fields }];
  const promise = tinyLab(undefined, { world, promises }).exam[0]?.promise as LabPromise;
  const baseline = await baselineOf(await typed(await startWorld(world, 1), command));
  return (await missingContent(promise, baseline))?.reason.en;
}

test.each([
  ['rm -f /var/www/html/*', /HTTP error 403. Clients get no page at all/],
  ['mv /var/www/html/index.html /var/www/html/old.html', /200\/ with HTTP error 403. That page was served when/],
  ['pcs resource delete website', /192.168.90.200:80 when the lab began is gone/],
])('a site is not served after `%s`', async (command, complaint) => {
  expect(await complaintAfter(command)).toMatch(complaint);
});

test('a page may be edited', async () => {
  expect(await complaintAfter('echo New > /var/www/html/index.html')).toBeUndefined();
});

test("an error page is left to the author's commands", async () => {
  expect(await complaintAfter('rm -f /var/www/html/*', { succeeds: 'node1# true' })).toBeUndefined();
});
