import { expect, test } from 'vitest';
import type { World } from '../../../world/world';
import { startWorld } from '../../worlds/worlds';
import { promiseOf, typed } from '../testing';
import { judgePromise } from '.';
import { inactiveMonitors } from './inactive-monitors';

const pair = await startWorld('after-practice-pair', 1);

test('an outage is told with the monitor that had not begun', async () => {
  const world = await typed(pair, 'pcs resource update website op monitor interval=10s start-delay=1h; sleep 10');
  const { isWorse, detail } = await judgePromise(
    promiseOf({ served: 'web', under: ['kill'], within: 30 }),
    world,
    false,
  );
  expect(isWorse).toBe(true);
  expect(detail.en).toMatch(/The monitor of website on node\d had not run yet, because its start-delay is 3600 s\./);
});

test('a pulled cable is told with its bond, if that has no link monitoring', async () => {
  const bonded = (miimon: number) =>
    typed(pair, `ip link add bond0 type bond miimon ${miimon}; ip link set eth0 down; ip link set eth0 master bond0`);
  const told = (world: World, nic: string) => {
    const injections = [{ kind: 'cable', machine: 'node1', nic, plugged: false } as const];
    const fault = { title: { ko: '', en: '' }, machines: ['node1'], injections };
    return inactiveMonitors(world, 'uplink', fault, 20).map(({ en }) => en);
  };

  const unmonitored = await bonded(0);
  expect(told(unmonitored, 'eth0')).toEqual(["bond0 on node1 doesn't notice a lost link, because its miimon is 0."]);
  expect(told(unmonitored, 'eth1')).toEqual([]);
  expect(told(await bonded(100), 'eth0')).toEqual([]);
});
