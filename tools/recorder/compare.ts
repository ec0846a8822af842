// `npm run compare`: plays recorded scenarios in the simulator, and shows the steps that differ.
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { ToolSetName } from '../../src/world/tool-set';
import { scenarioRun } from '../../test/conformance/cluster';
import { isRecorded } from '../../test/conformance/recording';
import { runCommand } from './command-line';
import { loadScenario, suiteOf } from './files';
import { uses } from './scenario/read';

function knownDifferences(suite: string, tools: ToolSetName): Map<string, string> {
  const name = basename(resolve(suite)) + (tools === 'current' ? '-current' : '');
  const path = `test/conformance/baseline/${name}.json`;
  return new Map(existsSync(path) ? Object.entries(JSON.parse(readFileSync(path, 'utf8'))) : []);
}

/** Returns whether every difference is a known one. */
async function compare(path: string, tools: ToolSetName): Promise<boolean> {
  const { name, instructions } = loadScenario(path);
  const suite = suiteOf(path);
  if (suite === undefined || uses(instructions, 'nodes'))
    throw new Error(`${path}: only scenarios that start with !up, in a folder named scenarios, can be compared here`);
  if (!isRecorded(join(suite, `${name}.jsonl`))) throw new Error(`Record it first: npm run record -- ${path}`);

  const { total, failures } = await scenarioRun(suite, name, true, tools);
  if (total === 0) throw new Error(`${path}: the recording has no step to compare`);

  const known = knownDifferences(suite, tools);
  for (const { id, detail } of failures)
    console.log(known.has(id) ? `known ${id}: ${known.get(id)}` : `DIFFERS ${id}\n${detail.replace(/^/gm, '    ')}`);
  console.log(`${name}: ${total - failures.length} of ${total} steps match`);
  return failures.every(({ id }) => known.has(id));
}

await runCommand('npm run compare -- FILE.scn…', async (paths, tools) => {
  for (const path of paths) if (!(await compare(path, tools))) process.exitCode = 1;
});
