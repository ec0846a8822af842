import { expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { bootsOf } from '../../src/machine/boots';
import { parseWorld } from '../../src/simulation/saved-world';
import { machinesOf } from '../integration/machines';

test('each boot has an id of its own, also in a world that kept only the latest', async () => {
  const { run, simulation } = machinesOf(await startWorld('ready', 1));
  await run('host', 'virsh reboot node1; sleep 90; virsh reboot node1; sleep 90');
  const world = simulation.closed();
  const stored = JSON.stringify(world, (key, value) => (key === 'earlierBootIds' ? undefined : value));

  for (const { machines } of [world, parseWorld(stored)]) {
    const ids = bootsOf(machines.node1 ?? expect.unreachable()).map(({ id }) => id);
    expect(ids.length).toBeGreaterThan(2);
    expect(new Set(ids).size).toBe(ids.length);
  }
});
