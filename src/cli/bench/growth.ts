import type { Fault } from '../../faults/fault';
import { injectFault } from '../../faults/inject';
import { median } from '../../kernel/median';
import { entryOf } from '../../kernel/records';
import { manyNodes } from '../../lab/worlds/worlds';
import { powerOff } from '../../machine/power';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Figure } from './figure';

/**
 * Limits of the exponents. A higher one means that something scans the whole world at each event. The work itself is quadratic in
 * the nodes, because each keeps and logs a link to every other.
 */
const EXPONENT_MAX = { start: 2.8, loss: 2.4, partition: 2.8, resources: 1.6 } as const;
const NODES = [4, 16, 32] as const;
/** Smaller clusters cost too little for an exponent. */
const MIN_SIZE_FOR_EXPONENT = 16;
const RESOURCES = [250, 1000] as const;
/** Nodes of the cluster on which resources are started. */
const FEW_NODES = 4;

interface Point {
  readonly size: number;
  readonly ms: number;
}

/** How much more a live cluster costs as it has more nodes, and more resources. */
export async function growthBench(): Promise<Figure[]> {
  const few = (await timed(await configured(FEW_NODES), started)).world;
  // Warms up the JIT compiler.
  await timed(few, (simulation) => filled(simulation, 50));
  const resources: Point[] = [];
  for (const size of RESOURCES) {
    resources.push({ size, ms: (await timed(few, (simulation) => filled(simulation, size))).ms });
  }
  const starts: Point[] = [];
  const losses: Point[] = [];
  const partitions: Point[] = [];
  for (const size of NODES) {
    const running = await medianRun(await configured(size), started);
    starts.push({ size, ms: running.ms });
    losses.push({ size, ms: (await medianRun(running.world, lostOne)).ms });
    partitions.push({ size, ms: (await medianRun(running.world, splitAndHealed)).ms });
  }
  return [
    ...figures('start of a cluster', 'nodes', starts, EXPONENT_MAX.start),
    ...figures('loss of a node', 'nodes', losses, EXPONENT_MAX.loss),
    ...figures('partition and heal', 'nodes', partitions, EXPONENT_MAX.partition),
    ...figures('start of resources', 'resources', resources, EXPONENT_MAX.resources),
  ];
}

function figures(name: string, what: string, points: readonly Point[], limit: number): Figure[] {
  const [first, last] = [points.find(({ size }) => size >= MIN_SIZE_FOR_EXPONENT) as Point, points.at(-1) as Point];
  const value = Math.log(last.ms / first.ms) / Math.log(last.size / first.size);
  return [
    ...points.map(({ size, ms }) => ({ name: `${name}, ${size} ${what}`, unit: 'ms', value: ms })),
    { name: `${name} grows with ${what} to the power`, unit: '', value, limit },
  ];
}

/** Measures processor time, because wall-clock time means little on a busy machine. */
export async function timed(world: World, act: (simulation: Simulation) => Promise<void>) {
  const simulation = Simulation.ofFork(world);
  const begin = process.cpuUsage();
  await act(simulation);
  const { user, system } = process.cpuUsage(begin);
  return { ms: (user + system) / 1000, world: simulation.world };
}

/** Short runs vary by half, so this takes the median of three runs, or of up to twelve if they fit into five seconds. */
async function medianRun(world: World, act: (simulation: Simulation) => Promise<void>) {
  const first = await timed(world, act);
  const runs = [first, await timed(world, act), await timed(world, act)];
  while (runs.length < 12 && runs.reduce((sum, { ms }) => sum + ms, 0) < 5000) runs.push(await timed(world, act));
  return { ms: median(runs.map(({ ms }) => ms)), world: first.world };
}

async function run(simulation: Simulation, command: string, stdin = ''): Promise<void> {
  const { status, stderr } = await simulation.command('node1', command, { stdin });
  if (status !== 0) throw new Error(`${command.slice(0, 80)}: ${stderr}`);
}

const wait = (simulation: Simulation, seconds: number) => simulation.runtime.run(simulation.world.now + seconds * 1000);

/** Nodes that are set up as one cluster, which isn't started. */
async function configured(count: number): Promise<World> {
  const simulation = new Simulation(await manyNodes(count));
  const names = Object.keys(simulation.world.machines)
    .map((name) => `${name}.example.com`)
    .join(' ');
  await run(simulation, `pcs host auth -u hacluster -p centos ${names}`);
  await run(simulation, `pcs cluster setup many ${names}`);
  return simulation.world;
}

async function started(simulation: Simulation): Promise<void> {
  await run(simulation, 'pcs cluster start --all --wait=120');
  await wait(simulation, 30);
}

async function lostOne(simulation: Simulation): Promise<void> {
  simulation.runtime.transact((world) => powerOff(world, 'node2'));
  await wait(simulation, 120);
}

/** Splits the cluster so that the larger part keeps quorum, then heals it. */
async function splitAndHealed(simulation: Simulation): Promise<void> {
  const nodes = Object.keys(simulation.world.machines);
  const inject = (fault: Fault) => simulation.runtime.transact((world) => injectFault(world, fault));
  const members = () => nodes.map((name) => entryOf(simulation.world.machines, name)?.corosync?.quorum.members.length);
  const half = Math.floor(nodes.length / 2) - 1;
  inject({ kind: 'split', island: nodes.slice(0, half) });
  await wait(simulation, 120);
  if (members().some((count) => count === nodes.length)) throw new Error('the cluster did not split');
  inject({ kind: 'heal' });
  await wait(simulation, 120);
  if (members().some((count) => count !== nodes.length)) throw new Error('the cluster did not merge again');
}

/** Adds this many resources at once and waits until all of them run. */
async function filled(simulation: Simulation, count: number): Promise<void> {
  const ids = Array.from({ length: count }, (_, index) => `r${index}`);
  const primitive = (id: string) =>
    `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="${id}-m" name="monitor" interval="60s"/></operations></primitive>`;
  await run(simulation, 'crm_attribute -t crm_config -n stonith-enabled -v false');
  await run(simulation, 'cibadmin -R -o resources -p', `<resources>${ids.map(primitive).join('')}</resources>`);
  const running = () =>
    Object.values(simulation.world.machines).reduce(
      (sum, { pacemaker }) => sum + Object.keys(pacemaker?.executor.recurring ?? {}).length,
      0,
    );
  const begin = simulation.world.now;
  while (running() < count && simulation.world.now < begin + 3_600_000) await wait(simulation, 1);
  if (running() < count) throw new Error(`only ${running()} of ${count} resources run after an hour`);
}
