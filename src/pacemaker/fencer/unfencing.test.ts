// The expectations come from the sections on unfencing and fencing topologies in Pacemaker Explained.

import { beforeAll, expect, test } from 'vitest';
import { Fencers, levelsOf, listed, prepareFencers } from './testfencers';

beforeAll(prepareFencers);

const PROVIDER = { meta: { provides: 'unfencing' } };
const DEVICES = [listed('pdu'), listed('san', {}, PROVIDER)];
const actionsOf = ({ calls }: Fencers) => calls.map((call) => call.split(' ').slice(2, 4).join(' '));

test.each([
  ['on', 'pdu', ['pdu on', 'san on']],
  ['on', 'san,pdu', ['san on', 'pdu on']],
  ['off', 'pdu', ['pdu off']],
  ['reboot', 'san,pdu', ['san off', 'pdu off', 'pdu on']],
  ['reboot', 'pdu,san', ['pdu off', 'san off', 'pdu on']],
] as const)('%s through the level %s, where san provides unfencing', (action, level, actions) => {
  const cluster = new Fencers({ devices: DEVICES, levels: levelsOf(level) }).request({ action }).runUntil();
  expect([actionsOf(cluster), cluster.history()[0]?.state]).toEqual([actions, 'success']);
});

test.each([
  ['', '', 'success'],
  ['on', '', 'failed'],
  ['', 'on', 'failed'],
])('unfencing with two providers that fail at "%s" and "%s": %s', (first, second, state) => {
  const devices = [listed('a', { fails: first }, PROVIDER), listed('b', { fails: second }, PROVIDER)];
  expect(new Fencers({ devices }).request({ action: 'on' }).runUntil().history()).toMatchObject([{ state }]);
});

test('a reboot does not restore access through an agent that unfences on the target', () => {
  const devices = [listed('pdu'), listed('disk', {}, { type: 'fence_disk' })];
  const cluster = new Fencers({ devices, levels: levelsOf('disk,pdu') }).request().runUntil();
  expect(actionsOf(cluster)).toEqual(['disk off', 'pdu off', 'pdu on']);
});
