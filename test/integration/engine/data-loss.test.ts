import { expect, onTestFinished, test } from 'vitest';
import { lineOfLoss, undoLoss } from '../../../src/engine/timeline/data-loss';
import { openSession } from '../explain/session';

const HARMLESS = { machine: 'node1', text: 'touch /root/earlier' };
const OVERWRITE = { machine: 'node1', text: 'dd if=/dev/zero of=/dev/sdd count=8' };

test('only a destructive line leads back, and undo then returns to the later work', async () => {
  const { engine, type } = await openSession('lvm');
  onTestFinished(() => engine.close());
  const files = () => type('node1', 'ls /root\r');
  await type('node1', `${HARMLESS.text}\r`, `${OVERWRITE.text}\r`, 'touch /root/later\r');

  expect(await lineOfLoss(engine, HARMLESS)).toBeNull();
  expect(await undoLoss(engine, OVERWRITE)).toEqual(OVERWRITE);
  expect(await files()).toContain('earlier');
  expect(await files()).not.toContain('later');
  expect(await lineOfLoss(engine, OVERWRITE)).toBeNull();

  await engine.undo();
  expect(await files()).toContain('later');
  expect(await lineOfLoss(engine, OVERWRITE)).toEqual(OVERWRITE);
});
