// `npm run record`: plays scenarios on the real tools.
import { readFileSync } from 'node:fs';
import type { ToolSetName } from '../../src/world/tool-set';
import { runCommand } from './command-line';
import { destinationOf, keep, loadScenario } from './files';
import type { ImageName } from './images';
import { runJob } from './job';
import { type Scenario, uses } from './scenario/read';

function imageFor(path: string, { instructions }: Scenario, tools: ToolSetName): ImageName {
  if (uses(instructions, 'kernels')) {
    if (tools !== 'course') throw new Error(`${path}: nodes with real kernels have only the course's tools`);
    return 'kernels';
  }
  return /\b(virsh|VirtualDomain)\b/.test(readFileSync(path, 'utf8')) ? 'guests' : tools;
}

await runCommand('npm run record -- FILE.scn…', async (paths, tools) => {
  const scenarios = new Map(paths.map((path) => [path, loadScenario(path)]));
  for (const [path, scenario] of scenarios) {
    console.log(`Recording ${path}`);
    const image = imageFor(path, scenario, tools);
    for (const [file, content] of await runJob({ kind: 'scenario', scenario }, image)) {
      const destination = destinationOf(path, scenario, file);
      if (destination) console.log(`Wrote ${keep(destination, content)}`);
    }
  }
});
