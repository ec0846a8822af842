// `node tools/run.mjs bench/explain.ts [PATTERN] [--show] [--save FILE] [--against FILE]`: the length and the processor time of
// the cards for the attempts in test/cases/causes. `--show` prints them. To compare with an earlier release, copy this file and
// the attempts into its checkout, run it there with `--save`, and here with `--against`.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { explain, firstQuestion } from '../src/explain/explain';
import { reportOf } from '../src/explain/report';
import { median } from '../src/kernel/median';
import { attemptAt, filesOfCase } from '../test/cases/attempted-lab';
import { report } from './report';

const FOLDER = 'test/cases/causes';
const WORDS_MAX = 50;
const SHARE_OF_TIME_MAX = 0.25;

interface Measure {
  readonly name: string;
  /** Of all that `lab explain` prints below the goal's title, commands included. */
  readonly words: number;
  /** From the failed goal or trial to the card with its commands. The replay and the grading come before. */
  readonly seconds: number;
}

const { values, positionals } = parseArgs({
  options: { show: { type: 'boolean' }, save: { type: 'string' }, against: { type: 'string' } },
  allowPositionals: true,
});

const processorSeconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

async function measure(name: string): Promise<Measure | undefined> {
  const script = readFileSync(`${FOLDER}/${name}.sh`, 'utf8');
  const work = await attemptAt(await filesOfCase(name.split('.')[0] as string), script);
  const question = await firstQuestion(work.lab, await work.end());

  const began = processorSeconds();
  const explanation = question && (await explain(work, question));
  const seconds = processorSeconds() - began;
  if (!explanation) return undefined;

  const lines = reportOf(explanation, 'en');
  const words = lines
    .slice(1)
    .flatMap((line) => line.split(/\s+/))
    .filter((word) => /\w/.test(word)).length;

  console.log(`${name}: ${words} words, ${seconds.toFixed(1)} s, ${explanation.replays} replays`);
  if (values.show) console.log(`${lines.join('\n')}\n`);
  return { name, words, seconds };
}

const names = readdirSync(FOLDER)
  .flatMap((file) => /^(.+\.wrong\..+)\.sh$/.exec(file)?.[1] ?? [])
  .filter((name) => new RegExp(positionals[0] ?? '').test(name));

const measures: Measure[] = [];
for (const name of names) {
  const measured = await measure(name);
  if (measured) measures.push(measured);
}
if (values.save) writeFileSync(values.save, JSON.stringify(measures));

const slowestOf = (all: readonly Measure[]) => Math.max(...all.map(({ seconds }) => seconds));
const words = median(measures.map((each) => each.words));
console.log(`\n${measures.length} cards. The slowest took ${slowestOf(measures).toFixed(1)} s.`);

const earlier: Measure[] = values.against ? JSON.parse(readFileSync(values.against, 'utf8')) : [];
const shared = (some: readonly Measure[], others: readonly Measure[]) =>
  some.filter(({ name }) => others.some((other) => other.name === name));
const share = slowestOf(shared(measures, earlier)) / slowestOf(shared(earlier, measures));

report([
  { name: 'the median card', unit: 'words', value: words, goal: WORDS_MAX },
  ...(values.against
    ? [{ name: 'the slowest card', unit: "of the earlier release's time", value: share, goal: SHARE_OF_TIME_MAX }]
    : []),
]);
