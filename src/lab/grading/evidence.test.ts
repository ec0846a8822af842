import { expect, test } from 'vitest';
import { observe } from '../../analysis/judge/observe';
import { forkOf } from '../../analysis/stress/baseline';
import { injectFault } from '../../faults/inject';
import { startWorld } from '../worlds/worlds';
import { evidenceOf } from './evidence';
import type { Attempt } from './trial';

async function clientLines(...moments: Attempt['moments']): Promise<string> {
  const { client } = await evidenceOf({ actions: [], moments });
  return client.map(({ en }) => en).join('\n');
}

test.each([
  [0, 'less than 0.1 s'],
  [40, 'less than 0.1 s'],
  [1500, '1.5 s'],
])('an outage of %i ms lasted %s', async (ms, time) => {
  const start = await startWorld('after-practice-pair', 1);
  const sandbox = forkOf(start);
  sandbox.runtime.transact((world) => injectFault(world, { kind: 'link', from: 'node1', cut: true }));
  expect(await clientLines(start, sandbox.world, { ...start, now: start.now + ms })).toContain(`down for ${time},`);
});

test('a service that answers while its stop hangs is not called uninterrupted', async () => {
  const sandbox = forkOf(await startWorld('after-practice-pair', 1));
  const type = async (command: string) =>
    expect(await sandbox.type({ machine: 'node1', command })).toMatchObject({ status: 0 });
  const group = observe(sandbox.world).services[0]?.service.id;
  await type(
    `pcs resource create slow ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=900 op stop timeout=5s on-fail=block --group ${group}; sleep 20`,
  );
  const start = sandbox.world;
  expect(await clientLines(start)).toBe('No service was interrupted.');

  await type('pcs node standby node1; sleep 30');
  expect(await clientLines(start, sandbox.world)).toContain("answers its clients, but slow doesn't count as running.");
});
