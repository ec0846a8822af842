// `npm test`: every check of the project. The last line is `N passed, N failed`.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { constants, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureChromium } from './chromium.mjs';

const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
const report = (name) => join(folder, `${name}.json`);
const shared = join(import.meta.dirname, '..', '..', 'shared');

/**
 * A check: a command, and how many tests it stands for (one, unless it reports its own). They run one after the other, as most measure
 * time; those `aside` measure none, and use the processors that the unit tests leave idle.
 */
const checks = [
  { name: 'types', command: ['npx', 'tsc', '--noEmit'] },
  { name: 'lint, format, rooms, cycles', command: ['npm', 'run', '-s', 'lint'] },
  { name: 'unused code', command: ['npx', 'knip'] },
  { name: 'labs', command: ['node', 'bin/quorate.mjs', 'lab', 'check'], aside: true },
  {
    name: 'conformance',
    command: ['node', 'tools/run.mjs', 'tools/conformance.ts', shared],
    needs: shared,
    aside: true,
  },
  {
    name: 'unit tests',
    environment: existsSync(join(shared, 'oracle', 'cluster'))
      ? { QUORATE_RECORDINGS: join(shared, 'oracle', 'cluster') }
      : {},
    command: [
      'npx',
      'vitest',
      'run',
      '--testTimeout=60000',
      '--hookTimeout=60000',
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${report('vitest')}`,
    ],
    count: () => {
      const { numPassedTests, numFailedTests, numFailedTestSuites } = JSON.parse(
        readFileSync(report('vitest'), 'utf8'),
      );
      return {
        passed: numPassedTests,
        failed: Math.max(numFailedTests, numFailedTests === 0 ? numFailedTestSuites : 0),
      };
    },
  },
  { name: 'benchmarks', command: ['node', 'bin/quorate.mjs', 'bench'] },
  { name: 'build', command: ['npx', 'vite', 'build', '--logLevel', 'warn'] },
  { name: 'page in one file', command: ['npm', 'run', '-s', 'build:file', '--', '--logLevel', 'error'] },
  { name: 'installation', command: ['node', 'tools/installation.mjs'] },
  { name: 'size budget', command: ['node', 'tools/run.mjs', 'tools/budget.ts'] },
  { name: 'page speed', command: ['node', 'tools/run.mjs', 'bench/page.ts'], browser: true },
  {
    name: 'browser tests',
    command: ['npx', 'playwright', 'test'],
    browser: true,
    environment: { PLAYWRIGHT_JSON_OUTPUT_NAME: report('playwright') },
    count: () => {
      const { stats } = JSON.parse(readFileSync(report('playwright'), 'utf8'));
      return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
    },
  },
];

/** A port that nobody listens on, so that no other build is tested by mistake. */
function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      server.close(() => resolve(String(port)));
    });
  });
}

/** Gives the exit status. `gather` takes the output of a check that runs aside. */
function run(command, environment, gather) {
  return new Promise((resolve) => {
    const stdio = gather ? ['ignore', 'pipe', 'pipe'] : 'inherit';
    const child = spawn(command[0], command.slice(1), { stdio, env: { ...process.env, ...environment } });
    if (gather && child.pid) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', gather);
    child.on('error', () => resolve(127));
    child.on('close', (status) => resolve(status ?? 1));
  });
}

let passed = 0;
let failed = 0;

/** Runs a check and counts it. Gives what it has not printed yet. */
async function perform(check) {
  let gathered = '';
  const gather = (text) => {
    gathered += text;
  };
  const say = check.aside ? (line) => gather(`${line}\n`) : console.log;
  say(`\n== ${check.name}`);
  if (check.needs && !existsSync(check.needs)) {
    say('   left out: the shared recordings are not here');
    return gathered;
  }
  const environment = { ...check.environment };
  if (check.browser) {
    environment.PORT = await freePort();
    const chromium = ensureChromium();
    if (chromium) environment.CHROMIUM_PATH = chromium;
    else say('   no Chromium was found, and none could be installed');
  }
  const begin = Date.now();
  const status = await run(check.command, environment, check.aside && gather);
  let counted = { passed: status === 0 ? 1 : 0, failed: status === 0 ? 0 : 1 };
  try {
    if (check.count) counted = check.count();
    if (status !== 0 && counted.failed === 0) counted.failed = 1;
  } catch {
    // No report was written: the command itself failed.
  }
  passed += counted.passed;
  failed += counted.failed;
  const seconds = ((Date.now() - begin) / 1000).toFixed(0);
  say(`   ${check.name}: ${counted.passed} passed, ${counted.failed} failed (${seconds} s)`);
  return gathered;
}

const only = process.argv.slice(2);
const chosen = checks.filter(({ name }) => only.length === 0 || only.some((word) => name.includes(word)));
const running = [];
for (const [at, check] of chosen.entries()) {
  running.push(perform(check));
  if (check.aside && (chosen[at + 1]?.aside || chosen[at + 1]?.name === 'unit tests')) continue;
  for (const text of await Promise.all(running.splice(0))) process.stdout.write(text);
}
rmSync(folder, { recursive: true, force: true });
console.log(`\n${passed} passed, ${failed} failed`);
process.exit(failed === 0 && passed > 0 ? 0 : 1);
