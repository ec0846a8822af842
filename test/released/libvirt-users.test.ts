import { expect, test } from 'vitest';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { Simulation } from '../../src/simulation/simulation';
import { setUp } from '../simulation/driver';

test.each([
  ['0.12.2', 0],
  ['0.13.0', 1],
])("in a world of %s, a libvirt user's plain virsh looks for a guest with status %i", async (release, status) => {
  const world = await setUp('ready', [{ node: 'host', cmd: 'useradd -G libvirt fencer' }]);
  const simulation = new Simulation(migrateWorld(world, release));
  expect(await simulation.command('host', 'virsh domstate node1', { user: 'fencer' })).toMatchObject({ status });
});
