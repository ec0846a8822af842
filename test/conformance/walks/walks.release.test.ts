import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { powerOff, powerOn } from '../../../src/machine/power';
import { cutBetween, removeFaults } from '../../../src/network/faults';
import { Simulation } from '../../../src/simulation/simulation';
import { expectKnownDifferences } from '../known-differences';
import { type Failure, readJsonLines } from '../recording';
import { recordedFiles } from '../steps';
import { changes, digest, type Facts, flat, LOOK, MARK, NODES, SETUP } from './outcome';

interface Step {
  readonly kind: string;
  readonly node: string;
  readonly cmd?: string;
  readonly rc?: number;
  readonly changed: Readonly<Record<string, string | null>>;
  /** The order of the node states in the CIB. Only a first step has it. */
  readonly order?: readonly string[];
}

const FOLDER = 'test/recordings/walks';
/** The step of a walk whose outcome was a race on the real cluster. The replay ends before it. */
const RACES: Record<string, number> = JSON.parse(readFileSync(join(FOLDER, 'chance.json'), 'utf8'));
/** A cluster that makes so many plans in three seconds will never settle. */
const ENDLESS_PLANS = 25;

const wait = ({ runtime, world }: Simulation, seconds: number) => runtime.run(world.now + seconds * 1000);

async function run(simulation: Simulation, node: string, command: string, limit = 60_000) {
  const isRunning = simulation.world.machines[node]?.power === 'running';
  return isRunning ? simulation.command(node, command, { limit }) : { stdout: null, status: 255 };
}

async function countPlans(simulation: Simulation): Promise<number> {
  let count = 0;
  for (const node of NODES)
    count += Number((await run(simulation, node, 'ls /var/lib/pacemaker/pengine | wc -l')).stdout);
  return count;
}

async function settledFacts(simulation: Simulation): Promise<Facts> {
  const before = await countPlans(simulation);
  await wait(simulation, 3);
  if ((await countPlans(simulation)) - before < ENDLESS_PLANS) await wait(simulation, 67);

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
          const { controller } = machines[node]!.pacemaker!;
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

/** Later steps would start from another state, so they aren't compared. */
async function firstDifference(name: string, steps: readonly Step[]): Promise<Failure[]> {
  const simulation = await clusterBefore(steps[0]!);
  const real: Facts = {};
  for (const [at, step] of steps.entries()) {
    for (const [fact, value] of Object.entries(step.changed)) {
      if (value === null) delete real[fact];
      else real[fact] = value;
    }

    const status = await perform(simulation, step);
    const ours = await settledFacts(simulation);
    const differences = Object.keys(changes(real, ours))
      .filter((fact) => !fact.endsWith(': dc'))
      .map((fact) => `${fact} is ${ours[fact]}, not ${real[fact]}`);
    if (step.cmd && status !== step.rc) differences.push(`exit status ${status}, not ${step.rc}`);
    if (differences.length > 0)
      return [{ id: `${name}:${at + 1}`, detail: [step.cmd ?? step.kind, ...differences].join('\n') }];
  }
  return [];
}

test.each(recordedFiles(FOLDER))('each step of %s ends as on the real cluster', async (name) => {
  const steps = readJsonLines<Step>(join(FOLDER, `${name}.jsonl`)).slice(0, (RACES[name] ?? Infinity) - 1);
  expectKnownDifferences(FOLDER, name, await firstDifference(name, steps));
});
