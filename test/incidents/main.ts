// `node tools/run.mjs test/incidents/main.ts FIRST COUNT [FOLDER]` checks the accounts of generated incidents against the truth.
// FOLDER keeps the incidents, so that a later run only reads them.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judge, storyOf, type Verdict } from './check';
import { type ExcerptVerdict, judgeExcerpts } from './excerpts';
import { type Generated, generate } from './generate';

const [first = Number.NaN, count = Number.NaN] = process.argv.slice(2, 4).map(Number);
const folder = process.argv[4];
if (!Number.isInteger(first) || !(count > 0)) {
  console.error('Usage: node tools/run.mjs test/incidents/main.ts FIRST COUNT [FOLDER]');
  process.exit(2);
}

async function incidentOf(seed: number): Promise<Generated> {
  if (folder === undefined) return generate(seed);
  const path = join(folder, `${seed}.json`);
  mkdirSync(folder, { recursive: true });
  if (!existsSync(path)) writeFileSync(path, JSON.stringify(await generate(seed)));
  return JSON.parse(readFileSync(path, 'utf8'));
}

const verdicts = { report: [] as Verdict[], logs: [] as Verdict[] };
const excerpts: ExcerptVerdict[] = [];
for (let seed = first; seed < first + count; seed++) {
  const incident = await incidentOf(seed);
  for (const verdict of await judgeExcerpts(incident)) {
    excerpts.push(verdict);
    for (const text of verdict.falsehoods) console.log(`${seed} (${incident.what}), ${verdict.how}: false: ${text}`);
  }
  for (const sources of ['report', 'logs'] as const) {
    const story = await storyOf(incident, sources);
    if (!story) continue;
    const verdict = judge(incident, story);
    verdicts[sources].push(verdict);
    const faults = [
      ...verdict.falseEvents.map((text) => `false event: ${text}`),
      ...verdict.falseOutages.map((text) => `false outage: ${text}`),
      ...verdict.missedOutages.map((text) => `missed outage: ${text}`),
      ...(verdict.cause === 'missed' ? [`first cause: ${verdict.causeNote}`] : []),
    ];
    for (const text of faults) console.log(`${seed} (${incident.what}), ${sources}: ${text}`);
  }
}

const untrue = excerpts.filter(({ falsehoods }) => falsehoods.length > 0).length;
const claims = excerpts.reduce((sum, each) => sum + each.claims, 0);
console.log(
  `excerpts: ${untrue} of ${excerpts.length} have a false event, state or bound; they tell ${claims} events and outages`,
);
if (untrue > 0) process.exitCode = 1;

for (const [sources, all] of Object.entries(verdicts)) {
  const sum = (part: (verdict: Verdict) => number | boolean) =>
    all.reduce((total, verdict) => total + Number(part(verdict)), 0);
  const [falseEvents, falseOutages] = [sum((each) => each.falseEvents.length), sum((each) => each.falseOutages.length)];
  const [named, caused] = [sum(({ cause }) => cause === 'named'), sum(({ cause }) => cause !== 'none')];
  const missed = sum((each) => each.missedOutages.length);
  console.log(
    `${sources}: ${all.length} incidents; ${falseEvents} of ${sum(({ events }) => events)} events false; first cause named in ${named} of ${caused}; ` +
      `${falseOutages} of ${sum(({ outages }) => outages)} outages outside their bounds (${sum(({ exactOutages }) => exactOutages)} within 2 s), ${missed} missed`,
  );
  if (falseEvents + falseOutages > 0 || (sources === 'report' && (missed > 0 || named < 0.95 * caused)))
    process.exitCode = 1;
}
