// Each claim of docs/reference/promises.md meets one fault of node1, which holds the service and wins a fence race.
import { expect, test } from 'vitest';
import { baselineOf } from '../../../analysis/stress/baseline';
import { startWorld } from '../../worlds/worlds';
import { promiseOf } from '../testing';
import { Copy } from './copy';
import { faultsOfKind, type SingleKind } from './faults';
import { playFault } from './play';

async function played(cluster: string, kind: SingleKind, claims: object, change = {}) {
  const baseline = await baselineOf(await startWorld(`after-practice-${cluster}`, 1));
  const promise = promiseOf({ within: 30, ...claims });
  const [fault] = faultsOfKind(kind, promise, baseline);
  const copy = new Copy(baseline);
  const failure = await playFault(promise, kind, { ...fault!, ...change }, copy);
  return { reason: failure?.reason.en, world: copy.fork.world };
}

test('a sound pair keeps every claim, while the node without power stays off', async () => {
  const { reason, world } = await played('pair', 'power-off', {
    served: 'web',
    oneHolder: 'web',
    staysUp: ['node1', 'node2'],
    keepsQuorum: true,
    fencedBy: 'fence',
    succeeds: 'node1-2# true',
  });
  expect(reason).toBeUndefined();
  expect(world.machines.node1?.power).toBe('off');
});

test.each<[string, SingleKind, object, string]>([
  ['pair', 'freeze', { served: 'web', within: 8 }, 'more than 8 s'],
  ['pair', 'split', { staysUp: ['node2'] }, 'node2 was fenced'],
  ['pair', 'power-off', { fencedBy: 'watchdog' }, 'not by watchdog'],
  ['pair', 'reboot', { served: 'web' }, "node1 doesn't rejoin"],
  ['pair', 'standby', { succeeds: 'node1-2# pgrep httpd' }, 'On node1'],
  ['unfenced', 'split', { oneHolder: 'web' }, 'several nodes'],
])('in the cluster %s, %s breaks %j', async (cluster, kind, claims, seen) => {
  expect((await played(cluster, kind, claims)).reason).toContain(seen);
});

test('a fault that could not be caused proves nothing', async () => {
  expect((await played('pair', 'standby', { served: 'web' }, { command: 'false' })).reason).toContain(
    'own command failed',
  );
});

test('a fault that destroys a confirmed write breaks keepsWrites', async () => {
  const command = 'find /var/www/html -type f ! -name index.html -delete';
  expect((await played('san', 'standby', { keepsWrites: 'web' }, { command })).reason).toMatch(/confirmed/);
});
