/*
 * `node tools/run.mjs bench/grading/test-times.ts LAB…`: prints the processor ms of each lab's test of its solution. A copy of
 * this file runs in the last release, so it may import only what that has too.
 */
import { processorMs } from '../../src/cli/bench/figure';
import { labCatalogue } from '../../src/cli/labs';
import { runExam } from '../../src/lab/grading/exam';
import { aftermath, play } from '../../src/lab/prover/play';
import { labWorld } from '../../src/lab/worlds/lab-world';

const catalogue = labCatalogue();
const times: number[] = [];

for (const id of process.argv.slice(2)) {
  const lab = await catalogue.lab(id);
  const start = await labWorld(lab, 1, (other) => catalogue.lab(other));
  const worlds = await play(lab, start, lab.solutions[0]?.steps ?? []);
  const solved = await aftermath(worlds.at(-1) ?? start);

  const test = async () => {
    if (!(await runExam(lab, solved)).passed) throw new Error(`${id} failed its test`);
  };
  times.push(Math.round(await processorMs(test)));
}
console.log(JSON.stringify(times));
