import { expect, onTestFinished, test } from 'vitest';
import { checkResult } from '../../../src/engine/class/check';
import { readAs } from '../../../src/engine/class/code';
import { handIn } from '../../../src/engine/class/hand-in';
import { resultSchema } from '../../../src/engine/class/result';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { lineOfLoss, undoLoss } from '../../../src/engine/timeline/data-loss';
import { courseLab } from '../changes/attempt';
import { openSession } from '../explain/session';

const SLOW = { timeout: 120_000 };

const OPEN = 'firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload\r';
const DISCARD = { machine: 'node1', text: 'drbdadm connect --discard-my-data r0' };
const CONNECT = { machine: 'node2', text: 'drbdadm connect r0' };

async function withWrongVictim() {
  const session = await openSession('drbd-split-brain');
  const { engine, type } = session;
  onTestFinished(() => engine.close());

  await type('node1', 'pcs node standby --wait\r', 'pcs node unstandby --wait\r');
  await type('node2', 'echo 1 lamp > /var/www/html/orders/1004\r', OPEN);
  await type('node1', OPEN, 'sleep 20\r', 'drbdadm disconnect r0\r', `${DISCARD.text}\r`);
  await type('node2', `${CONNECT.text}\r`, 'sleep 20\r', 'touch /root/later\r');
  return session;
}

test('the goal and the way back name the line that chose the victim, and undo returns to the later work', async () => {
  const { engine, stage, type } = await withWrongVictim();
  const tick = () => publicViewOf(engine).lab?.ticks?.find(({ goal }) => goal === 'orders');
  await expect
    .poll(tick, SLOW)
    .toMatchObject({ kind: 'undone', machine: DISCARD.machine, line: DISCARD.text, losesData: true });

  for (const blamed of [null, DISCARD, CONNECT]) expect(await lineOfLoss(engine, blamed)).toMatchObject(DISCARD);

  expect(await undoLoss(engine, DISCARD)).toEqual(DISCARD);
  expect(await type('node2', 'ls /root/later\r')).toContain('No such file');
  expect(await lineOfLoss(engine, null)).toBeNull();

  const { file } = await handIn(engine, stage, 'Student A', false);
  const { lab } = await courseLab('drbd-split-brain');
  const { verdicts } = await checkResult(readAs(resultSchema, file), lab.files, stage);
  expect(verdicts).toContainEqual(expect.objectContaining({ goal: 'orders', verdict: 'met' }));

  await engine.undo();
  expect(await type('node2', 'ls /root/later\r')).not.toContain('No such file');
  expect(await lineOfLoss(engine, DISCARD)).toMatchObject(DISCARD);
});
