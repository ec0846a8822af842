import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import type { ActionFile } from '../../../src/lab/format/schema';
import { performAction } from '../../../src/lab/grading/actions';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { parseScript } from '../../../src/simulation/scripts/script';
import type { World } from '../../../src/world/world';

/** The way to one checkpoint in the simulator. README.md describes the files. */
interface Leg {
  readonly checkpoint: string;
  readonly from?: string;
  readonly do?: readonly ActionFile[];
  /** The simulator's state of the nodes that are known to differ from the recording. */
  readonly differs?: Checkpoint['nodes'];
}

interface Checkpoint {
  readonly nodes: Readonly<Record<string, string>>;
  readonly printed?: readonly { command: string; status: number; stdout: string; stderr: string }[];
}

const catalogue = labCatalogue();
const read = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');
const labs = readdirSync(new URL('.', import.meta.url)).flatMap((name) => /^(.+)\.scn$/.exec(name)?.[1] ?? []);

async function stateOf(world: World, before: World, node: string): Promise<string> {
  const { power, boot } = world.machines[node]!;
  if (power === 'off') return 'off';
  const { stdout } = await new Sandbox(world).command(node, read('../../../tools/recorder/scenario/observe.sh'));
  return [boot === before.machines[node]!.boot ? 'up' : 'rebooted', ...(stdout.match(/\S+/g) ?? [])].join(' ');
}

async function reach(lab: Lab, before: World, leg: Leg, real: Checkpoint): Promise<[World, Checkpoint]> {
  const sandbox = new Sandbox(before);
  if (leg.from?.endsWith('.sh')) for (const step of parseScript(lab.files[leg.from]!)) await sandbox.step(step);
  const printed = [];
  for (const action of leg.do ?? []) {
    const result = await performAction(sandbox, action);
    const command = 'run' in action ? action.run.command : '';
    if (result && real.printed?.some((each) => each.command === command))
      printed.push({ command, status: result.status, stdout: result.stdout, stderr: result.stderr });
  }
  const nodes: Record<string, string> = {};
  for (const node of Object.keys(real.nodes)) nodes[node] = await stateOf(sandbox.world, before, node);
  return [sandbox.world, { nodes, ...(printed.length > 0 && { printed }) }];
}

test.each(labs)('%s has the outcomes that the real cluster had', async (id) => {
  const real: Record<string, Checkpoint> = JSON.parse(read(`${id}.recorded.json`)).checkpoints;
  const lab = await catalogue.lab(id);
  const start = await labWorld(lab, 1, (other) => catalogue.lab(other));
  const simulated: Record<string, Checkpoint> = {};
  let world = start;
  for (const leg of parse(read(`${id}.steps.yaml`)) as Leg[]) {
    const recorded = real[leg.checkpoint]!;
    [world, simulated[leg.checkpoint]] = await reach(lab, leg.from ? start : world, leg, recorded);
    real[leg.checkpoint] = { ...recorded, nodes: { ...recorded.nodes, ...leg.differs } };
  }
  expect(simulated).toEqual(real);
});
