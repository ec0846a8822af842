// The expectations come from `quorum` in drbd.conf(5), and from the user's guide on tiebreakers.

import { expect, test } from 'vitest';
import type { DrbdResource } from '../../world/drbd';
import { connectionsOf, hasQuorum, setPeerOutdated } from './states';

function resourceWith(peers: string, wasQuorate: boolean): DrbdResource {
  const [first, ...others] = peers.split(', ').map((words, index) => ({
    peerName: `${words} ${index}`,
    ...(words.startsWith('connected') && { peer: {} }),
    ...(words.endsWith('client') && { isPeerClient: true }),
  }));
  const options: DrbdResource['options'] = { quorum: 'majority' };
  const resource = { ...first, others, wasQuorate, options, disk: { meta: {} } } as DrbdResource;
  for (const connection of connectionsOf(resource))
    setPeerOutdated(resource, connection, connection.peerName.startsWith('outdated'));
  return resource;
}

test.each([
  ['connected, lost', true, true],
  ['connected, lost, lost', false, false],
  ['outdated, outdated', true, true],
  ['connected, lost, outdated, outdated', false, false],
  ['lost, outdated', false, false],
  ['outdated, lost client', true, true],
  ['lost, connected client', true, false],
  ['lost, lost client', false, false],
  ['lost, connected client, lost client', false, false],
  ['lost, lost, connected client', false, false],
])('with peers that are %s, quorum is kept: %s, and gained: %s', (peers, ...expected) => {
  expect([true, false].map((wasQuorate) => hasQuorum(resourceWith(peers, wasQuorate)))).toEqual(expected);
});
