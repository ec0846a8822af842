import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

let duo: Promise<World> | undefined;

async function buildDuo(): Promise<World> {
  const simulation = new Simulation(await startWorld('ready', 1));
  const nodes = 'node1.example.com node2.example.com';
  await simulation.command(
    'node1',
    `pcs host auth -u hacluster -p centos ${nodes} && pcs cluster setup duo ${nodes} --start --wait=90 &&
     pcs property set stonith-enabled=false`,
  );
  return simulation.closed();
}

/** A fork of the world `ready`, or of one in which node1 and node2 form a cluster without fencing. */
export async function networkLab(kind: 'ready' | 'cluster') {
  if (kind === 'cluster') duo ??= buildDuo();
  const simulation = Simulation.ofFork(await ((kind === 'cluster' && duo) || startWorld('ready', 1)));
  /** Both output streams of a command. */
  const run = async (machine: string, command: string) =>
    (await simulation.command(machine, `exec 2>&1\n${command}`)).stdout;
  return { simulation, run };
}
