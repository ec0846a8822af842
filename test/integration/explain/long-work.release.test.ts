import { expect, test } from 'vitest';
import type { ExplainOrder } from '../../../src/engine/explain/order';
import type { ExplainReport } from '../../../src/engine/explain/report';
import { runOrder } from '../../../src/engine/explain/run-order';
import { showHint } from '../../../src/engine/labs/attempt';
import { openSession } from './session';

const PATIENT = { timeout: 120_000 };

const notes = (count: number) => Array.from({ length: count }, () => 'date >> notes\r');

test('long work is replayed before a hint is asked for, and a slip at the seam is found', async ({
  onTestFinished,
}) => {
  const orders: ExplainOrder[] = [];
  const { engine, stage, type } = await openSession('acl', (order) => orders.push(order));
  onTestFinished(() => engine.close());

  await type('node4', ...notes(58), 'adduser -G haclient cluster-monitor\r');
  expect(orders).toEqual([]);

  await type('node4', 'echo readword | passwd --stdin cluster-monitor\r', ...notes(12));
  await expect.poll(() => orders.length, PATIENT).toBe(2);

  const hint = showHint(engine, 'account', 1);
  await expect.poll(() => orders.at(-1)?.search?.question, PATIENT).toEqual({ goal: 'account' });
  engine.explainer?.cancel();
  await hint;

  const reports: ExplainReport[] = [];
  for (const order of orders) await runOrder(order, stage, (report) => void reports.push(report));
  expect(reports.filter((report) => 'error' in report)).toEqual([]);
  expect(reports.at(-1)).toMatchObject({
    explanation: { cause: { lines: [{ number: 60 }] }, repair: [{ text: expect.stringContaining('passwd') }] },
  });
});
