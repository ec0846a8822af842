import { expect, onTestFinished, test } from 'vitest';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { lineOfLoss, undoLoss } from '../../../src/engine/timeline/data-loss';
import { openSession } from '../explain/session';

const PATIENT = { timeout: 120_000 };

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
  expect(await lineOfLoss(engine, OVERWRITE)).toMatchObject(OVERWRITE);
});

test('a harmless line is not blamed for another line of its paste', async () => {
  const { engine, type } = await openSession('lvm');
  onTestFinished(() => engine.close());
  await type('node1', `${HARMLESS.text}\r${OVERWRITE.text}\r`);

  expect(await lineOfLoss(engine, HARMLESS)).toBeNull();
});

const DISCONNECT = 'drbdadm disconnect r0';
const DISCARD = 'drbdadm connect --discard-my-data r0';
const SWITCH_OVER = 'pcs node standby --wait; pcs node unstandby --wait\r';
const OPEN_LINK = 'firewall-cmd --add-port=7788/tcp\r';

/** Only node1 has the orders 1002 and 1003, and only node2, which runs the site, has 1004. */
async function splitBrain() {
  const { engine, type } = await openSession('drbd-split-brain');
  onTestFinished(() => engine.close());

  await expect.poll(() => publicViewOf(engine).orders, PATIENT).toBeTruthy();
  await type('node1', SWITCH_OVER);
  await type('node2', "echo '1 lamp for Park' > /var/www/html/orders/1004; sync\r", OPEN_LINK);
  expect(await type('node1', OPEN_LINK, 'sleep 20; drbdadm status\r')).toContain('StandAlone');

  const verdictOf = (id: string) => engine.labSession.view?.verdicts.find(({ goal }) => goal === id)?.verdict;
  const breaks = (guard: string) => expect.poll(() => verdictOf(guard), PATIENT).toBe('unmet');
  return { engine, type, breaks };
}

test('the line that lost orders is named within its paste, and the whole paste is undone', async () => {
  const { engine, type, breaks } = await splitBrain();
  await type('node1', `${HARMLESS.text}\r${DISCONNECT}\r${DISCARD}\r`);
  await type('node2', `${DISCONNECT}; drbdadm connect r0; sleep 20\r`);
  await breaks('orders');

  expect(await lineOfLoss(engine, HARMLESS)).toMatchObject({ machine: 'node1', text: DISCARD });
  expect(await undoLoss(engine, null)).toEqual(HARMLESS);
});

test("a broken guard doesn't blame a loss that it isn't about", async () => {
  const { engine, type, breaks } = await splitBrain();
  await type('node2', 'cp /var/www/html/orders/1004 /root/\r', SWITCH_OVER, `${DISCONNECT}\r`, `${DISCARD}\r`);
  await type('node1', `${DISCONNECT}; drbdadm connect r0; sleep 20\r`, 'systemctl enable drbd\r');
  await breaks('cautious');

  expect(publicViewOf(engine).orders?.costs.lost).toBe(1);
  expect(await lineOfLoss(engine, null)).toBeNull();
});
