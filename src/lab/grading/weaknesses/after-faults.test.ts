import { expect, test } from 'vitest';
import { startWorld } from '../../worlds/worlds';
import { addedAfterFaults } from './after-faults';

test('a search for tolerated takeovers can be cancelled, and then run again', { timeout: 60_000 }, async () => {
  const world = await startWorld('after-practice-pair', 1);
  const tolerated = [{ weakness: 'takeover-fails' }] as const;
  const cancel = () => Promise.reject(new Error('cancelled'));

  await expect(addedAfterFaults(world, [], tolerated, cancel)).rejects.toThrow('cancelled');
  expect(await addedAfterFaults(world, [], tolerated)).toEqual([]);
});
