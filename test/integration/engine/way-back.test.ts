import { expect, onTestFinished, test } from 'vitest';
import { findWayBack, goBackBefore } from '../../../src/engine/timeline/way-back';
import { openSession } from '../explain/session';

const REMOVAL = { machine: 'node1', text: 'rm -f /srv/orders/*' };

test('any line leads back, which takes the later changes with it until the next undo', async () => {
  const { engine, type } = await openSession('torn-disk');
  onTestFinished(() => engine.close());
  const orders = () => type('node1', 'ls /srv/orders\r');
  await type('node1', `${REMOVAL.text}\r`, 'tar -xf /root/backup.tar -C /srv/orders\r', 'ls /srv/orders\r');

  expect(await findWayBack(engine, { ...REMOVAL, machine: 'node2' })).toBeNull();
  expect(await findWayBack(engine, REMOVAL)).toEqual({ later: 1 });

  expect(await goBackBefore(engine, REMOVAL)).toEqual(REMOVAL);
  expect(await orders()).toContain('1003');
  expect(await findWayBack(engine, REMOVAL)).toBeNull();

  await engine.undo();
  expect(await orders()).not.toContain('1003');
});
