// node tools/run.mjs tools/check/repairs/main.ts LAB…: fails if a repaired wrong attempt passes with a weakness that no caution tells.
import { labCatalogue } from '../../../src/cli/labs';
import { proveRepairs } from './prove';

const ROUTES = { cards: "its cards' hints", solution: 'the solution' };

const ids = process.argv.slice(2);
if (ids.length === 0) {
  console.error('Usage: node tools/run.mjs tools/check/repairs/main.ts LAB…');
  process.exit(2);
}

const course = labCatalogue();
for (const id of ids) {
  const loaded = await course.load(id);
  const start = await loaded.start(1);

  for await (const { attempt, route, passes, told, untold } of proveRepairs(loaded.variantFor(start), start)) {
    const verdict = untold.length > 0 ? 'FAILED, passes with an untold weakness' : passes ? 'passes' : 'refused';
    console.log(`${id}: ${attempt}, then ${ROUTES[route]}: ${verdict}`);

    if (told.length > 0) console.log(`  told: ${told.join(', ')}`);
    for (const weakness of untold) console.log(`  ${weakness}`);
    if (untold.length > 0) process.exitCode = 1;
  }
}
