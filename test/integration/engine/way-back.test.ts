import { expect, onTestFinished, test } from 'vitest';
import { answer } from '../../../src/engine/labs/answer';
import { showHint } from '../../../src/engine/labs/attempt';
import { findWayBack, goBackBefore } from '../../../src/engine/timeline/way-back';
import { openSession } from '../explain/session';

const REMOVAL = { machine: 'node1', text: 'rm -f /srv/orders/*' };

test('any line leads back, which takes the later changes with it until the next undo', async () => {
  const { engine, type } = await openSession('torn-disk');
  onTestFinished(() => engine.close());
  const orders = () => type('node1', 'ls /srv/orders\r');
  await type('node1', `${REMOVAL.text}\r`, 'tar -xf /root/backup.tar -C /srv/orders\r', 'ls /srv/orders\r');

  expect(await findWayBack(engine, { ...REMOVAL, machine: 'node2' })).toBeNull();
  expect(await findWayBack(engine, REMOVAL)).toEqual({ commands: 1, answers: 0, hasOtherActions: false });

  await answer(engine, 'gone', '1004');
  expect(await findWayBack(engine, REMOVAL)).toEqual({ commands: 1, answers: 1, hasOtherActions: false });

  await engine.fault({ kind: 'load', machine: 'node2', average: 2 });
  expect(await findWayBack(engine, REMOVAL)).toEqual({ commands: 1, answers: 1, hasOtherActions: true });

  expect(await goBackBefore(engine, REMOVAL)).toEqual(REMOVAL);
  expect(await orders()).toContain('1003');
  expect(await findWayBack(engine, REMOVAL)).toBeNull();

  await engine.undo();
  expect(await orders()).not.toContain('1003');
});

const GUARDED = {
  'lab.yaml': JSON.stringify({
    id: 'guarded',
    format: 10,
    title: 'Guarded',
    world: 'bare',
    machines: ['node1'],
    goals: [
      { id: 'done', text: 'Done', succeeds: 'node1# test -e /done' },
      {
        id: 'kept',
        text: 'Kept',
        guard: true,
        checks: [{ always: "file('node1', '/etc/hosts') != '' || file('node1', '/a') != ''", otherwise: 'Gone.' }],
      },
    ],
  }),
  'en.md': 'a',
  'solution.sh': 'node1# touch /done\n',
};

test('a line that was typed twice leads back to the use that its card means', async () => {
  const { engine, type } = await openSession(GUARDED);
  onTestFinished(() => engine.close());
  const lines = ['hostname > /a', 'rm -f /a', 'echo kept > /a', 'rm -f /etc/hosts', 'rm -f /a', 'sleep 5'];
  await type('node1', ...lines.map((line) => `${line}\r`));
  await engine.labSession.grade(engine.world);

  const hint = await showHint(engine, 'kept', 2);
  const line = hint?.cards?.[0]?.repair?.undoBefore ?? expect.unreachable('the card has no way back');
  expect(line.text).toBe('rm -f /a');

  await goBackBefore(engine, line);
  expect(await type('node1', 'head /a\r')).toContain('kept');
});
