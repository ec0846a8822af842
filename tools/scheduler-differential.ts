// `node tools/run.mjs tools/scheduler-differential.ts FIRST COUNT [CASES]` compares the scheduler with the real crm_simulate on
// COUNT random clusters, from the seed FIRST on. Given the folder of the recorded scheduler cases, it varies those instead.
// With a COUNT of 0 it prints the CIB of the seed FIRST.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { formatXml } from '../src/xml/format';
import { parseXml } from '../src/xml/parse';
import { randomCib } from '../test/conformance/random-clusters/cib';
import { differencesFromReal, installedRelease } from '../test/conformance/random-clusters/differential';
import { variantCib } from '../test/conformance/random-clusters/variants';

const [first, count] = process.argv.slice(2, 4).map(Number) as [number, number];
const cases = process.argv[4];
if (!Number.isInteger(first) || !Number.isInteger(count)) {
  console.error('Usage: node tools/run.mjs tools/scheduler-differential.ts FIRST COUNT [CASES]');
  process.exit(2);
}

const originals =
  cases &&
  readdirSync(join(cases, 'xml'))
    .sort()
    .map((file) => () => parseXml(gunzipSync(readFileSync(join(cases, 'xml', file))).toString('utf8')));
const cibOf = (seed: number) => (originals ? variantCib(seed, originals) : randomCib(seed));
const release = installedRelease();

if (count === 0) process.stdout.write(formatXml(cibOf(first)));
else if (!release) {
  console.error('crm_simulate of Pacemaker 2.1.5 or 3.0.0 is not installed.');
  process.exit(1);
} else {
  const equal = { graph: 0, scores: 0, summary: 0, all: 0 };
  let answered = 0;
  for (let seed = first; seed < first + count; seed++) {
    const differences = differencesFromReal(cibOf(seed), release);
    if (!differences) {
      console.log(`seed ${seed}: the real crm_simulate writes no graph`);
      continue;
    }
    answered++;
    if (differences.size === 0) equal.all++;
    for (const verdict of ['graph', 'scores', 'summary'] as const) if (!differences.has(verdict)) equal[verdict]++;
    for (const [verdict, text] of differences) console.log(`seed ${seed}, ${verdict}: ${text.slice(0, 300)}`);
  }
  const { graph, scores, summary, all } = equal;
  console.log(
    `Of ${answered}, equal in outcome (graph): ${graph}; scores: ${scores}; summary: ${summary}; all three: ${all}`,
  );
}
