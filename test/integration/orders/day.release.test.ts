import { expect, test } from 'vitest';
import { CUT, clusterOf, KINDS, type Kind, openShop, UNFENCE, viewOf } from './shop';

const DAY = 'wait# 86400';
const SLOW = { timeout: 600_000 };

/** The size is compared with that at the start, which is stricter than with a day without customers. */
async function afterDay(kind: Kind, script: string) {
  const start = await clusterOf(kind);
  const shop = await openShop(start, script);
  expect(shop.save().length).toBeLessThanOrEqual(2 * JSON.stringify(start).length);

  for (const node of ['node1', 'node2']) {
    const { stdout } = await shop.command(node, 'df');
    const used = stdout.match(/\d+(?=%)/g)?.map(Number) ?? [100];
    expect(Math.max(...used)).toBeLessThan(50);
  }
  return viewOf(shop);
}

test.each(KINDS)('a day of orders on %s neither doubles the saved world nor fills a disk', SLOW, async (kind) => {
  const { costs } = await afterDay(kind, DAY);
  expect(costs).toMatchObject({ lost: 0, refused: 0, waitedMs: 0 });
  expect(costs.confirmed).toBeGreaterThan(24 * 60);
});

test('in a day of split brain the customers pause, and archive nothing', SLOW, async () => {
  const view = await afterDay('drbd', `${UNFENCE}\n${CUT}\n${DAY}`);
  expect(view).toMatchObject({ isBacklogFull: true, costs: { archived: 0, lost: 0 } });
});
