/** What the course's texts promise about orders. */
import { expect, test } from 'vitest';
import { loadChapter } from '../../../src/course/chapters';
import { runExplainer } from '../../../src/course/run';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { SUGGESTIONS } from '../../../src/pages/student/sandbox/suggestions';
import { costsText, factsText, runHeadline, runTone } from '../../../src/pages/student/timeline/run-text';
import { ordersOf } from '../../../src/views/orders/orders';
import { practise } from '../engine/learner';
import { idsIn, openShop, type, viewOf } from './shop';

test('in the DRBD chapter, node1 confirms orders that node2 lacks, under each policy', async () => {
  const { explainers } = await loadChapter('drbd-cluster');
  const explainer = explainers.find(({ id }) => id === 'fence-peer') ?? expect.unreachable();

  for (const { value, gives } of explainer.settings) {
    const { reading, moments } = await runExplainer(explainer, value);
    const { world } = moments.at(-1) ?? expect.unreachable();
    const view = ordersOf(world) ?? expect.unreachable();
    const stranded = view.orders.filter(({ server, state }) => server === 'node1' && state === 'at-risk');

    expect(reading, value).toBe(gives);
    expect(stranded.length, value).toBeGreaterThan(1);
    expect(view.costs, value).toMatchObject({ lost: 0, isWaiting: gives === '' });
  }
});

test.each([0, 30])('the Sandbox’s advice ends a split brain, %i s after a node became Secondary', async (delay) => {
  const { command, text } = SUGGESTIONS.drbd.find(({ text }) => text.en.includes('discard')) ?? expect.unreachable();
  const [unblock, discard, connect] = [...text.en.matchAll(/`(.+?)`/g)].map(([, line]) => line);
  const shop = await openShop(await startWorld('after-practice-drbd', 1), `node1# ${command}\nwait# 45`);
  const nodeIn = (role: string) => Object.values(shop.world.machines).find(({ drbd }) => drbd?.r0?.role === role)?.name;

  await type(shop, `node1# ${unblock}`);
  await shop.runtime.run(shop.world.now + 60_000, () => nodeIn('Secondary') !== undefined);
  const victim = nodeIn('Secondary');
  await shop.runtime.run(shop.world.now + delay * 1000);
  const doomed = viewOf(shop).orders.filter(({ server, state }) => server === victim && state === 'at-risk');
  expect(doomed.length).toBeGreaterThan(3);

  await type(shop, `${victim}# ${discard}\n${victim === 'node1' ? 'node2' : 'node1'}# ${connect}\nwait# 30`);
  expect(idsIn(viewOf(shop), 'lost')).toEqual(doomed.map(({ id }) => id));
  expect(viewOf(shop).costs).toMatchObject({ atRisk: 0, isWaiting: false });
});

test('fencing the Secondary of a split mirror costs the customers no extra wait, but leaves a copy behind', () =>
  practise('drbd', async ({ type, retry }) => {
    await type('node1', 'pcs property set stonith-enabled=false');
    await type('node1', 'iptables -A INPUT -s node2 -j DROP; iptables -A OUTPUT -d node2 -j DROP');
    await type('node1', 'sleep 45');
    await type('node1', 'pcs property set stonith-enabled=true');

    const result = await retry();
    if (result.kind !== 'compared') return expect.fail(JSON.stringify(result));

    const { before, after } = result;
    if (!before.costs || !after.costs) return expect.fail('no customers');
    expect(after.costs.waitedMs).toBe(before.costs.waitedMs);

    expect(runHeadline(before, 'en')).toBe('Data at risk');
    expect(costsText(before.costs, before.account, 'en')).toMatch(/0 orders lost, \d+ at risk$/);

    expect([runHeadline(after, 'en'), runTone(after)]).toEqual(['No loss seen', 'warn']);
    expect(costsText(after.costs, after.account, 'en')).toMatch(/0 orders lost, \d+ not replicated$/);
    expect(factsText(after, 'en')).toMatch(/a copy is behind · \d+ confirmed in \d+/);
    expect(runHeadline({ ...after, costs: { ...after.costs, atRisk: 0 } }, 'en')).toBe('Safe');
  }));
