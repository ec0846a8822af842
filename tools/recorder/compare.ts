// `npm run compare`: plays recorded scenarios and walks in the simulator, and shows the steps that differ.
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { scenarioRun } from '../../src/conformance/cluster';
import { type Failure, isRecorded } from '../../src/conformance/recording';
import type { ToolSetName } from '../../src/world/tool-set';
import { knownDifferences } from '../../test/conformance/outcomes/suites';
import { replayWalk } from '../../test/conformance/walks/replay';
import { runCommand } from './command-line';
import { loadScenario, suiteOf } from './files';
import { uses } from './scenario/read';

interface Comparison {
  readonly name: string;
  readonly total: number;
  readonly failures: readonly Failure[];
  /** The reasons of the known differences, by step. */
  readonly known: ReadonlyMap<string, string>;
}

function baseline(suite: string, tools: ToolSetName): Map<string, string> {
  const name = basename(resolve(suite)) + (tools === 'current' ? '-current' : '');
  const path = `test/conformance/baseline/${name}.json`;
  return new Map(existsSync(path) ? Object.entries(JSON.parse(readFileSync(path, 'utf8'))) : []);
}

async function compareScenario(path: string, tools: ToolSetName): Promise<Comparison> {
  const { name, instructions } = loadScenario(path);
  const suite = suiteOf(path);
  if (suite === undefined || uses(instructions, 'nodes'))
    throw new Error(
      `${path}: only scenarios that start with !up or !kernels, in a folder named scenarios, can be compared here`,
    );
  if (!isRecorded(join(suite, `${name}.jsonl`))) throw new Error(`Record it first: npm run record -- ${path}`);

  const { total, failures } = await scenarioRun(suite, name, true, tools);
  if (total === 0) throw new Error(`${path}: the recording has no step to compare`);
  return { name, total, failures, known: baseline(suite, tools) };
}

async function compareWalk(path: string, tools: ToolSetName): Promise<Comparison> {
  if (tools !== 'course') throw new Error("Walks can only be compared with the course's tools.");
  return { name: basename(path, '.jsonl'), ...(await replayWalk(path)), known: knownDifferences(dirname(path)) };
}

/** Returns whether every difference is a known one. */
function report({ name, total, failures, known }: Comparison): boolean {
  for (const { id, detail } of failures)
    console.log(known.has(id) ? `known ${id}: ${known.get(id)}` : `DIFFERS ${id}\n${detail.replace(/^/gm, '    ')}`);
  console.log(`${name}: ${total - failures.length} of ${total} steps match`);
  return failures.every(({ id }) => known.has(id));
}

await runCommand('npm run compare -- FILE.scn|WALK.jsonl…', async (paths, tools) => {
  for (const path of paths) {
    const compare = path.endsWith('.jsonl') ? compareWalk : compareScenario;
    if (!report(await compare(path, tools))) process.exitCode = 1;
  }
});
