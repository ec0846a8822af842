import { expect, test } from 'vitest';
import { injectFault } from '../../faults/inject';
import { startWorld } from '../../lab/worlds/worlds';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { sameExceptTime } from './checkpoints';

test('a fault that only adds a field to a machine is a change, and so is its repair', async () => {
  const sandbox = new Sandbox(await startWorld('ready', 1));
  const before = sandbox.world;
  sandbox.runtime.transact((world) => injectFault(world, { kind: 'fence', machine: 'node1', state: 'fails' }));
  const after = sandbox.world;
  expect([sameExceptTime(before, before), sameExceptTime(before, after), sameExceptTime(after, before)]).toEqual([
    true,
    false,
    false,
  ]);
});
