/*
 * `npm run bench [-- NAME…] [--baseline CHECKOUT] [--only ID,…]`: runs each benchmark on this checkout and on the last
 * release, one right after the other. A machine's speed varies more than the code's does, so only their ratio has a limit.
 * A run fails for a missed limit, which is a regression. Goals are only printed.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { BENCH_NAMES, RECORDINGS } from '../src/cli/bench';
import { againstBaseline, type Figure, printFigures } from '../src/cli/bench/figure';
import { confirmed, medians } from './confirmed';
import { lastRelease } from './last-release';

/** These take many minutes each, and run in full only when they are named. */
const WAITS = ['verdict', 'prompts', 'start', 'shop', 'scenario'];
/** `start`, `shop`, `scenario`, `grading`, `commands`, `hangs`, `steps`, and `stacks`, which has no limit, have no short form. */
const DEFAULTS = [
  'page',
  'course',
  'prompts',
  'verdict',
  'library',
  'correction',
  ...BENCH_NAMES.filter((name) => name !== 'stacks'),
];
/** `scrub` gives one of its slowest looks, which a single pause of the garbage collector decides. */
const SCRUB_RUNS = 9;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: 'string' }, only: { type: 'string' } },
});
const names = positionals.length > 0 ? positionals : DEFAULTS;
const baseline = resolve(values.baseline ?? lastRelease());

function figuresOf(checkout: string, name: string): Figure[] {
  const { stdout } = spawnSync(process.execPath, ['bin/quorate.mjs', 'bench', name, '--json', '--data', RECORDINGS], {
    cwd: checkout,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return stdout.split('\n').flatMap((line): Figure[] => (line === '' ? [] : [JSON.parse(line)]));
}

const run = (...args: string[]) => spawnSync(process.execPath, args, { stdio: 'inherit' }).status === 0;

let isBuilt: boolean | undefined;
const build = () => (isBuilt ??= run('node_modules/vite/bin/vite.js', 'build'));

const comparePage = () => build() && run('tools/run.mjs', 'bench/page.ts', '--previous', baseline);

const measureLibrary = () =>
  build() &&
  run('node_modules/vite/bin/vite.js', 'build', '--config', 'tools/build/command.config.ts') &&
  run('tools/run.mjs', 'bench/library.ts');

const only = values.only === undefined ? [] : ['--only', values.only];

function compareWait(name: string): boolean {
  const scope = names === DEFAULTS ? ['--short'] : only;
  return (
    (name === 'start' || build()) && run('tools/run.mjs', 'bench/waits.ts', name, '--baseline', baseline, ...scope)
  );
}

const engineFigures = (name: string) => againstBaseline(figuresOf('.', name), () => figuresOf(baseline, name));

async function compare(name: string): Promise<boolean> {
  if (name === 'page') return comparePage();
  if (name === 'course') return build() && run('tools/run.mjs', 'bench/course.ts', '--baseline', baseline, ...only);
  if (name === 'library') return measureLibrary();
  if (name === 'correction') return run('tools/run.mjs', 'bench/correction.ts');
  if (name === 'grading') return run('tools/run.mjs', 'bench/grading.ts', '--baseline', baseline, ...only);
  if (name === 'commands') return run('tools/run.mjs', 'bench/commands.ts', '--baseline', baseline, ...only);
  if (name === 'steps') return build() && run('tools/run.mjs', 'bench/steps.ts', ...only);
  if (name === 'hangs') return run('tools/run.mjs', 'bench/hangs.ts', '--baseline', baseline, ...only);
  if (name === 'scrub') return printFigures(medians(Array.from({ length: SCRUB_RUNS }, () => engineFigures(name))));
  return WAITS.includes(name) ? compareWait(name) : printFigures(await confirmed(() => engineFigures(name)));
}

const failed: string[] = [];
for (const name of names) {
  const began = performance.now();
  if (!(await compare(name))) failed.push(name);
  console.log(`${name} took ${Math.round((performance.now() - began) / 1000)} s`);
}
console.log(failed.length > 0 ? `Failed: ${failed.join(', ')}` : 'No regression against the last release.');
process.exitCode = failed.length > 0 ? 1 : 0;
