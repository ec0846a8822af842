import { expect, onTestFinished, test } from 'vitest';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { look } from '../../../src/engine/timeline/time-travel';
import { openSession } from '../explain/session';

const PATIENT = { timeout: 120_000 };
const REMOVAL = 'rm -f /var/www/html/orders/1002';

test('a lost order keeps its cause after a reload, an undone reset and a look at the other branch', async () => {
  const store = memoryStore();
  const first = await openSession('drbd-split-brain', undefined, store);
  await first.type('node1', 'sleep 60\r');
  await first.engine.persistence.flush(first.engine.lab);
  await first.engine.close();

  const { engine, type } = await openSession('drbd-split-brain', undefined, store);
  onTestFinished(() => engine.close());
  const causes = () => publicViewOf(engine).orders?.orders.flatMap(({ loss }) => loss?.cause?.facts.line ?? []);
  await expect.poll(causes, PATIENT).toEqual([]);

  await engine.reset();
  await type('node1', 'sleep 5\r');
  await engine.undo();
  await expect.poll(causes, PATIENT).toEqual([]);
  await type('node1', `${REMOVAL}\r`, 'sync; sleep 5\r');
  expect(causes()).toEqual([REMOVAL]);

  const other = engine.timeline.other ?? expect.unreachable();
  await look(engine, 'other', other.world.now);
  expect(causes()).toEqual([]);

  await look(engine, 'present', engine.world.now - 1000);
  expect(causes()).toEqual([REMOVAL]);

  await look(engine, 'present', null);
  expect(causes()).toEqual([REMOVAL]);
});
