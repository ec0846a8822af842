import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const SETUP = `pcs host auth -u hacluster -p centos node1.example.com node2.example.com
pcs cluster setup shop node1.example.com node2.example.com --start --wait=120`;

async function withCluster(world: World): Promise<World> {
  const simulation = new Simulation(world);
  expect((await simulation.command('node1', SETUP)).status).toBe(0);
  return simulation.world;
}

const defaultsOf = async (world: World) =>
  (await new Simulation(world).command('node2', 'pcs resource defaults')).stdout;

test('a new cluster on CentOS has a stickiness of 1', async () => {
  const ready = await startWorld('ready', 1);
  const cluster = await withCluster(ready);
  expect(await defaultsOf(cluster)).toBe('Meta Attrs: build-resource-defaults\n  resource-stickiness=1\n');
});
