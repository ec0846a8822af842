// `npm run record:fencing`: records the fencing requests that lack `seen`. See test/recordings/fencing/README.md.
import { readFileSync, writeFileSync } from 'node:fs';
import { runCommand } from './command-line';
import { observationOf, type RequestCase, scenarioOf } from './fencing-requests';
import { runJob } from './job';
import { readScenario } from './scenario/read';

const AGENT = new URL('../../test/recordings/fencing/fence_test', import.meta.url);

await runCommand('npm run record:fencing -- REQUESTS.json…', async (paths, tools) => {
  for (const path of paths) {
    const cases: RequestCase[] = JSON.parse(readFileSync(path, 'utf8'));
    const pending = cases.filter(({ seen }) => !seen);
    if (pending.length === 0) throw new Error(`${path}: every case is recorded. Remove "seen" to record one again.`);

    const scenario = readScenario('requests.scn', scenarioOf(pending, readFileSync(AGENT, 'utf8')));
    const files = await runJob({ kind: 'scenario', scenario }, tools);
    for (const [index, each] of pending.entries()) each.seen = observationOf(index, files);
    writeFileSync(path, `${JSON.stringify(cases, null, 2)}\n`);
    console.log(`Wrote ${path}`);
  }
});
