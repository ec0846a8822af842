// The expectations come from "The trials" in docs/reference/promises.md.
import { expect, test } from 'vitest';
import { startWorld } from '../../worlds/worlds';
import { promiseOf, typed } from '../testing';
import { judgePromise } from '.';

const pair = await startWorld('after-practice-pair', 1);

test('a fault hits each node, and the holder again after a repair, a restart and a move', async () => {
  const { isWorse, tried } = await judgePromise(promiseOf({ served: 'web', under: ['standby'] }), pair, false);
  expect(isWorse).toBe(false);
  expect(tried?.map(({ en }) => en)).toEqual(
    expect.arrayContaining([
      'node1 goes into standby',
      'node2 goes into standby',
      'node1 goes into standby → the fault is repaired → node2 goes into standby',
      expect.stringMatching(/^all machines restart → node. goes into standby$/),
      expect.stringMatching(/^all machines restart → web is moved to (node.) → \1 goes into standby$/),
    ]),
  );
});

test.each([
  [{ served: 'web', oneHolder: 'absent' }, 'no enabled service absent'],
  [{ keepsWrites: 'web' }, 'no client can write'],
  [{ served: 'web', under: ['storage-path'] }, 'nothing on which to try the fault'],
  [{ served: 'web', under: ['restart'], underBoth: ['reset', 'storage-path'] }, 'nothing on which to try the fault'],
  [{ served: 'web', under: ['restart'] }, "doesn't start the cluster at boot"],
])('%j is broken: %s', async (fields, seen) => {
  expect(await judgePromise(promiseOf(fields), pair, false)).toMatchObject({
    isWorse: true,
    detail: { en: expect.stringContaining(seen) },
  });
});

test.each([
  ['node1', { oneHolder: 'web' }, /no answer.*No fault was injected/],
  ['node2', { served: 'web', under: ['kill'] }, /the fault is repaired → web is moved to node2/],
])('a port that is closed on %s breaks %j', async (machine, fields, seen) => {
  const world = await typed(pair, 'firewall-cmd --remove-service=http', machine);
  expect(await judgePromise(promiseOf(fields), world, false)).toMatchObject({
    isWorse: true,
    detail: { en: expect.stringMatching(seen) },
  });
});

test.each([
  [{ succeeds: 'node1# test -e /run/mark', under: ['restart'] }, /^all machines restart$/],
  [{ keepsGoals: 'all', under: ['reboot'] }, /^node1 .* → the fault is repaired$/],
])('a file in /run does not keep %j', async (fields, steps) => {
  const world = await typed(await startWorld('bare', 1), 'touch /run/mark');
  const promise = promiseOf(fields, [{ succeeds: 'node1# test -e /run/mark' }]);
  expect(await judgePromise(promise, world, false)).toMatchObject({
    isWorse: true,
    scenario: { en: expect.stringMatching(steps) },
  });
});

test('a node that a service kept apart has taken after a restart is not lost', async () => {
  // The restart places them in the order of their constraint, and not of their creation.
  const world = await typed(
    await startWorld('after-practice-trio', 1),
    [
      'pcs resource delete web',
      'pcs resource defaults update resource-stickiness=200',
      'pcs resource create second IPaddr2 ip=192.168.90.212 --wait',
      'pcs resource create first IPaddr2 ip=192.168.90.211 --wait',
      'pcs constraint colocation add second with first -INFINITY',
    ].join('; '),
  );
  const { isWorse, detail } = await judgePromise(promiseOf({ served: 'second', under: ['kill'] }), world, false);

  expect(isWorse, detail.en).toBe(false);
});

test('a node that the service may use only until a restart is lost, whatever runs there', async () => {
  const world = await typed(
    pair,
    [
      'crm_attribute --node node2 --name ready --update 1 --lifetime reboot',
      `pcs constraint location web rule score=-INFINITY not_defined ready and '#uname' eq node2`,
      'pcs resource create other ocf:heartbeat:Dummy',
      'pcs constraint colocation add other with web -INFINITY',
      'crm_resource --wait',
    ].join('; '),
  );

  expect(await judgePromise(promiseOf({ served: 'web', under: ['kill'] }), world, false)).toMatchObject({
    isWorse: true,
    detail: { en: expect.stringContaining('node2 can no longer take over web') },
  });
});
