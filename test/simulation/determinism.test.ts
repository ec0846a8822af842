import { beforeAll, describe, expect, it } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { powerOff, powerOn } from '../../src/machine/power';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

const nodes = ['node1', 'node2', 'node3'].map((name) => `${name}.example.com`).join(' ');

/** A cluster is set up, loses a node, and gets it back. */
async function story(world: World): Promise<World> {
  const simulation = new Simulation(world);
  const type = async (machine: string, command: string) => simulation.command(machine, command, { limit: 300_000 });
  await type('node1', `pcs host auth -u hacluster -p centos ${nodes}`);
  await type('node1', `pcs cluster setup lab ${nodes} --enable --start --wait=90`);
  await type('node2', 'for i in 1 2 3; do (sleep $((RANDOM % 3)); echo $i) & done; wait');
  simulation.runtime.transact((draft) => powerOff(draft, 'node3'));
  await simulation.runtime.run(simulation.world.now + 30_000);
  simulation.runtime.transact((draft) => powerOn(draft, 'node3'));
  await simulation.runtime.run(simulation.world.now + 60_000);
  return simulation.world;
}

describe('determinism', () => {
  let once: World;
  beforeAll(async () => {
    once = await story(await startWorld('ready', 7));
  });

  it('the same world and the same inputs give the same future, to the byte', async () => {
    const again = await story(await startWorld('ready', 7));
    expect(JSON.stringify(once)).toBe(JSON.stringify(again));
    const { corosync, pacemaker } = once.machines.node1 ?? {};
    expect(corosync?.quorum.members).toEqual([1, 2, 3]);
    expect(pacemaker?.controller.dc).toMatch(/^node[123]\.example\.com$/);
  });

  it('another seed gives another future', async () => {
    expect(JSON.stringify(once)).not.toBe(JSON.stringify(await story(await startWorld('ready', 8))));
  });

  it('a world that was saved and loaded goes on as if nothing had happened', async () => {
    const loaded = parseWorld(new Simulation(await startWorld('ready', 7)).save());
    expect(JSON.stringify(await story(loaded))).toBe(JSON.stringify(once));
  });
});
