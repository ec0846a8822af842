// `npm run record`: plays scenarios on the real tools.
import { readFileSync } from 'node:fs';
import { runCommand } from './command-line';
import { destinationOf, keep, loadScenario } from './files';
import { runJob } from './job';

await runCommand('npm run record -- FILE.scn…', async (paths, tools) => {
  const scenarios = new Map(paths.map((path) => [path, loadScenario(path)]));
  for (const [path, scenario] of scenarios) {
    console.log(`Recording ${path}`);
    const image = /\b(virsh|VirtualDomain)\b/.test(readFileSync(path, 'utf8')) ? 'guests' : tools;
    for (const [file, content] of await runJob({ kind: 'scenario', scenario }, image)) {
      const destination = destinationOf(path, scenario, file);
      if (destination) console.log(`Wrote ${keep(destination, content)}`);
    }
  }
});
