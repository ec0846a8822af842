/** The sentence where the judge's client is answered, and some user is still worse off. */
import { expect, test } from 'vitest';
import { attachCustomers, startCustomers } from '../../src/analysis/orders/customers';
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import { declaredServiceOf } from '../../src/engine/labs/declared-service';
import type { PublicView } from '../../src/engine/view';
import { typed } from '../../src/lab/grading/testing';
import { play } from '../../src/lab/prover/play';
import { sentenceOf } from '../../src/pages/student/topology/statements/sentence';
import type { World } from '../../src/world/world';
import { courseLab } from '../integration/changes/attempt';
import { practiceRun } from './account-runs';

const titleOf = (view: PublicView) => sentenceOf(view, 'en').title;

async function shop(cluster: string) {
  const run = await practiceRun(cluster);
  attachCustomers(run.runtime);
  startCustomers(run.runtime);

  async function titleAfter(command: string, machine = 'node1') {
    await run.cause({ machine, command });
    await run.wait(20);
    return titleOf(run.view());
  }
  return { run, titleAfter };
}

async function solved(name: string) {
  const { lab, start } = await courseLab(name);
  const { file = '', steps = [] } = lab.solutions[0] ?? {};
  return { lab, worlds: await play(lab, start, steps, file) };
}

test('a read-only mount and failing orders are told while they last', async () => {
  const { titleAfter } = await shop('san');

  expect(await titleAfter('mount -o remount,ro /var/www/html')).toBe('/var/www/html is read-only on node1');
  expect(await titleAfter('mount -o remount,rw /var/www/html')).toMatch(/^The service answers/);
  expect(await titleAfter('pcs resource update fs options=ro')).toBe('The last order failed on node1');
});

test('orders that the promoted copy lacks outrank the news of the takeover', async () => {
  const { run, titleAfter } = await shop('drbd');
  const count = (machine: string) => run.view().orders?.copies.find((copy) => copy.machine === machine)?.written.length;

  expect(await titleAfter('drbdadm disconnect --force r0')).not.toContain('missing');
  const missing = (count('node1') ?? 0) - (count('node2') ?? 0);
  await run.cause({ kind: 'power', machine: 'node1', action: 'off' });
  await run.wait(25);

  expect(titleOf(run.view())).toBe(`${missing} confirmed orders are missing on node2`);
});

test('every port that the lab wants reached is tried, even if it was never seen to answer', async () => {
  const { lab, worlds } = await solved('two-node');
  const open = worlds.at(-1) as World;
  const closed = await typed(
    open,
    'firewall-cmd --remove-service=mysql; ssh node2 firewall-cmd --remove-service=mysql',
  );
  const afterReload = (world: World) => titleOf(sceneViewOf(world, [], undefined, declaredServiceOf(lab, true)));

  expect(afterReload(open)).toMatch(/^The service answers/);
  expect(afterReload(closed)).toBe('Nothing answers at 192.168.90.250:3306');
});

test('an address that two machines held leaves no data to check', async () => {
  const { lab, worlds } = await solved('keepalived');
  const view = sceneViewOf(worlds.at(-1) as World, worlds.slice(0, -1), undefined, declaredServiceOf(lab, true));

  expect(view.account?.harms).toMatchObject([{ kind: 'active-twice', subject: '192.168.90.200' }]);
  expect(titleOf(view)).toBe('node1 serves 192.168.90.200');
});
