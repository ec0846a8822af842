/*
 * `npm run bench -- hangs [--only patterns,loops,directories]`: what users' patterns, busy loops and large directories cost
 * under `quorate run`, in processor time.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import type { Figure } from '../src/cli/bench/figure';
import { report } from './report';

const { values } = parseArgs({ options: { baseline: { type: 'string', default: '.' }, only: { type: 'string' } } });

const SEARCHES = [
  'grep -ciE "error|warning|fail"',
  'grep -c "pacemaker.*notice.*node1"',
  String.raw`grep -oE '([0-9]+\.){3}[0-9]+'`,
  'sed "s/node[0-9]*/host/g"',
  String.raw`sed -E 's/^(\S+ +\S+ \S+) (\S+) (.*): (.*)/\2 \4/'`,
];

const LOOPS = [
  'while true; do :; done',
  'i=0; while [ $i -ge 0 ]; do i=$((i + 1)); done',
  'until systemctl -q is-active missing; do :; done',
  'while true; do touch f; rm f; done',
  'python3 -c "while True: pass"',
  'awk "BEGIN { while (1) n++ }"',
  'echo a | sed ":a; s/a/a/; ba"',
  'cat /dev/zero',
];

/** Makes the command report its use of resources after each result, which also works for an earlier release. */
const REPORTER = String.raw`
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = (text) => {
    const isWritten = write(text);
    if (text.endsWith('\n')) console.error(JSON.stringify({ ...process.resourceUsage(), tail: text.slice(-400) }));
    return isWritten;
  };`;

interface Cost {
  readonly seconds: number;
  readonly megabytes: number;
  /** The end of its result. */
  readonly tail: string;
}

/** The cost of each command, after an unmeasured `setup`. */
function measure(checkout: string, setup: string, commands: readonly string[]): Cost[] {
  const reporter = `--import=data:text/javascript,${encodeURIComponent(REPORTER)}`;
  const { stderr, status } = spawnSync(
    process.execPath,
    [reporter, 'bin/quorate.mjs', 'run', '--world', 'after-practice-trio', '-'],
    {
      cwd: checkout,
      input: [setup, ...commands].map((command) => `node1# ${command}\n`).join(''),
      stdio: ['pipe', 'ignore', 'pipe'],
      encoding: 'utf8',
    },
  );
  const reports = stderr.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []));
  if (status !== 0 || reports.length !== commands.length + 1) throw new Error(stderr);

  const secondsAt = (index: number) => (reports[index].userCPUTime + reports[index].systemCPUTime) / 1e6;
  return reports.slice(1).map(({ maxRSS, tail }, index) => ({
    seconds: secondsAt(index + 1) - secondsAt(index),
    megabytes: maxRSS / 1024,
    tail,
  }));
}

/** The times of commands that must succeed. */
function secondsOf(checkout: string, setup: string, commands: readonly string[]): number[] {
  return measure(checkout, setup, commands).map(({ seconds, tail }) => {
    if (!tail.includes('"rc":0')) throw new Error(tail);
    return seconds;
  });
}

function patterns(): Figure[] {
  const setup = 'for i in {1..20}; do journalctl; done > journal; grep x journal | sed s/x/y/ > /dev/null';
  const commands = SEARCHES.map((search) => `for i in {1..20}; do ${search} journal > /dev/null; done`);
  const earlier = secondsOf(values.baseline, setup, commands);

  return secondsOf('.', setup, commands).map((seconds, index) => ({
    name: `${SEARCHES[index]} (${seconds.toFixed(2)} s)`,
    unit: '× the baseline',
    value: seconds / (earlier[index] as number),
    limit: 1.5,
  }));
}

function loops(): Figure[] {
  const costs = measure('.', 'true', LOOPS);
  return [
    ...costs.map(({ seconds }, index) => ({ name: LOOPS[index] as string, unit: 's', value: seconds, goal: 30 })),
    { name: 'peak memory', unit: 'MB', value: Math.max(...costs.map(({ megabytes }) => megabytes)), goal: 1024 },
  ];
}

function directories(): Figure[] {
  const work = (files: number) =>
    `cd $(mktemp -d) && for i in $(seq ${files}); do echo $i > f$i; done && tar czf $PWD.tgz . && grep -rl 777 .`;
  const churn = 'cd $(mktemp -d) && for i in {1..10000}; do touch f$i; done && for f in *; do rm $f; done';

  // The first round compiles the code, which would otherwise count against the smaller directory.
  const [small = 0, large = 0, churned = 0] = secondsOf('.', work(2_500), [work(2_500), work(10_000), churn]);

  return [
    { name: 'writing, packing and searching 10,000 files', unit: 's', value: large },
    { name: 'the same', unit: '× 2,500 files', value: large / small, goal: 5 },
    { name: 'making and removing 10,000 files, one process each', unit: 's', value: churned },
  ];
}

const parts = Object.entries({ patterns, loops, directories });
const chosen = parts.filter(([name]) => values.only?.split(',').includes(name) ?? true);
report(chosen.flatMap(([, figures]) => figures()));
