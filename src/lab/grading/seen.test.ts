import { expect, test } from 'vitest';
import { startWorld } from '../worlds/worlds';
import { seenByCondition } from './seen';

test.each([
  ['!machines.node1.running', 'node1 is running.'],
  ['machines.node1.cluster.running', 'corosync is not running on node1.'],
  ['machines.node1.units.pacemaker.enabled', 'pacemaker is not enabled at boot on node1.'],
])('what %s saw is told in words', async (condition, sentence) => {
  expect(seenByCondition(condition, await startWorld('ready', 1)).en).toBe(sentence);
});
