// Plays a recorded walk in the simulator.
import { basename } from 'node:path';
import { type Failure, readJsonLines } from '../../../src/conformance/recording';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { powerOff, powerOn } from '../../../src/machine/power';
import { cutBetween, removeFaults } from '../../../src/network/faults';
import { Simulation } from '../../../src/simulation/simulation';
import { changes, digest, FAIL_COMMAND, type Facts, flat, LOOK, MARK, NODES, SETUP } from './outcome';

interface Step {
  readonly kind: string;
  readonly node: string;
  readonly cmd?: string;
  readonly rc?: number;
  readonly changed: Readonly<Record<string, string | null>>;
  /** The order of the node states in the CIB. Only a first step has it. */
  readonly order?: readonly string[];
}

/** A cluster that makes so many plans in three seconds will never settle. */
const ENDLESS_PLANS = 25;

const wait = ({ runtime, world }: Simulation, seconds: number) => runtime.run(world.now + seconds * 1000);
const isRunning = ({ world }: Simulation, node: string) => world.machines[node]?.power === 'running';

async function run(simulation: Simulation, node: string, command: string, limit = 60_000) {
  return isRunning(simulation, node) ? simulation.command(node, command, { limit }) : { stdout: null, status: 255 };
}

async function countPlans(simulation: Simulation, nodes: readonly string[]): Promise<number> {
  let count = 0;
  for (const node of nodes)
    count += Number((await run(simulation, node, 'ls /var/lib/pacemaker/pengine | wc -l')).stdout);
  return count;
}

async function settledFacts(simulation: Simulation): Promise<Facts> {
  // The old plans of a node that boots meanwhile must not count as new ones.
  const running = NODES.filter((node) => isRunning(simulation, node));
  const before = await countPlans(simulation, running);
  await wait(simulation, 3);
  if ((await countPlans(simulation, running)) - before < ENDLESS_PLANS) await wait(simulation, 67);

  const views: Record<string, Facts> = {};
  for (const node of NODES) views[node] = digest((await run(simulation, node, `${LOOK}; ${MARK}`)).stdout);
  return flat(views);
}

/** Starts the cluster. Its first DC and the order of its node states are chance, so they are taken from the recording. */
async function clusterBefore({ order, changed }: Step): Promise<Simulation> {
  const simulation = new Simulation(await startWorld('recording', 1));
  const { runtime } = simulation;
  await wait(simulation, 1);
  runtime.transact((world) => {
    for (const node of NODES) powerOn(world, node);
  });
  await wait(simulation, 30);

  if (order)
    runtime.spawn('chance', async (task) => {
      await task.until(() => NODES.every((node) => simulation.world.machines[node]?.pacemaker) || undefined);
      runtime.transact(({ machines }) => {
        for (const node of NODES) {
          const controller = machines[node]?.pacemaker?.controller;
          if (!controller) continue;
          controller.arrival = order.indexOf(node);
          if (node === changed['node1: dc']) controller.work += 1000;
        }
      });
    });
  for (const command of SETUP) await run(simulation, 'node1', command, 240_000);
  await settledFacts(simulation);
  return simulation;
}

/** Returns a command's exit status. */
async function perform(simulation: Simulation, { kind, node, cmd }: Step): Promise<number | undefined> {
  if (cmd) return (await run(simulation, node, cmd)).status;
  simulation.runtime.transact((world) => {
    if (kind === 'power loss') powerOff(world, node);
    if (kind === 'power on') powerOn(world, node);
    if (kind === 'partition') cutBetween(world, [[node], NODES.filter((other) => other !== node)], 'internal');
    if (kind === 'heal') removeFaults(world);
  });
  return undefined;
}

function differingFacts(real: Facts, ours: Facts): string[] {
  return Object.keys(changes(real, ours))
    .filter((fact) => !fact.endsWith(': dc'))
    .map((fact) => `${fact} is ${ours[fact] ?? 'absent'}, not ${real[fact] ?? 'absent'}`);
}

/** Counts a reported failure a second time, and returns whether that makes the clusters equal again. */
async function catchUp(simulation: Simulation, { node, cmd = '' }: Step, real: Facts): Promise<boolean> {
  const resource = FAIL_COMMAND.exec(cmd)?.[1];
  if (!resource) return false;

  const attribute = `crm_attribute -l reboot -n 'fail-count-${resource}#asyncmon_0'`;
  await run(simulation, node, `${attribute} -v $(($(${attribute} -Gq) + 1))`);
  return differingFacts(real, await settledFacts(simulation)).length === 0;
}

/** The comparison ends at a lasting difference, because later steps would start from another state. */
export async function replayWalk(path: string): Promise<{ total: number; failures: Failure[] }> {
  const steps = readJsonLines<Step>(path);
  if (!steps[0]?.changed) throw new Error(`${path} is not a recorded walk`);

  const simulation = await clusterBefore(steps[0]);
  const real: Facts = {};
  const failures: Failure[] = [];
  for (const [at, step] of steps.entries()) {
    for (const [fact, value] of Object.entries(step.changed)) {
      if (value === null) delete real[fact];
      else real[fact] = value;
    }

    const status = await perform(simulation, step);
    const differences = differingFacts(real, await settledFacts(simulation));
    if (step.cmd && status !== step.rc) differences.push(`exit status ${status}, not ${step.rc}`);
    if (differences.length === 0) continue;

    const id = `${basename(path, '.jsonl')}:${at + 1}`;
    failures.push({ id, detail: [step.cmd ?? step.kind, ...differences].join('\n') });
    if (await catchUp(simulation, step, real)) continue;

    // A listed race must not hide another difference in the same step.
    if (FAIL_COMMAND.test(step.cmd ?? '')) failures.push({ id: `${id}:again`, detail: 'More than the count differs.' });
    return { total: at + 1, failures };
  }
  return { total: steps.length, failures };
}
