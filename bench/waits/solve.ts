/*
 * `node tools/run.mjs bench/waits/solve.ts FOLDER LAB…`: saves the world a minute after each lab's solution. A copy of this
 * file runs in the last release, so it may import only what that has too.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labCatalogue } from '../../src/cli/labs';
import { play } from '../../src/lab/prover/play';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { Sandbox } from '../../src/simulation/scripts/sandbox';
import { parseScript } from '../../src/simulation/scripts/script';

const [folder = '', ...ids] = process.argv.slice(2);
const catalogue = labCatalogue();
for (const id of ids) {
  const lab = await catalogue.lab(id);
  const start = await labWorld(lab, 1, (other) => catalogue.lab(other));
  const worlds = await play(lab, start, parseScript(readFileSync(`labs/${id}/solution.sh`, 'utf8')));
  const solved = new Sandbox(worlds.at(-1) ?? start);
  await solved.runtime.run(solved.world.now + 60_000);
  writeFileSync(join(folder, `${id}.json`), solved.save());
}
