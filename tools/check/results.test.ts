import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Check } from './check';
import { node } from './commands';
import { KeptResults } from './results';
import { runChecks } from './runner';
import { shardOf } from './schedule';
import { verdictOf } from './verdict';

const PROJECT = {
  'package-lock.json': '{}',
  'src/kernel.ts': 'code',
  'docs/README.md': 'text',
};

let root: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

beforeEach(() => {
  vi.stubEnv('QUORATE_EXTERNAL_DATA', '');
  root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-project-')));
  for (const [path, text] of Object.entries(PROJECT)) write(path, text);
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const script = (name: string, code: string): Check => ({
  name,
  command: node('-e', `process.chdir(${JSON.stringify(root)}); ${code}`),
});

const reading = (name: string, path: string) => script(name, `fs.readFileSync('${path}')`);

async function run(checks: readonly Check[]): Promise<void> {
  const results = new KeptResults(root);

  await runChecks(
    checks,
    2,
    () => {},
    (check, outcome) => results.keep(check, outcome, 'aaaa'),
  );
}

const open = (checks: readonly Check[], allowsSkipped = false) =>
  new KeptResults(root).open(checks, allowsSkipped).map(({ name }) => name);

const verdict = (checks: readonly Check[], allowsSkipped = false) =>
  verdictOf(new KeptResults(root).statusOf(checks), allowsSkipped);

test.each(['src/kernel.ts', 'src/new.ts', 'package-lock.json', 'content/template/en.md', 'docs/README.md'])(
  "a pass doesn't count after a change to %s",
  async (path) => {
    const checks = [reading('links', 'docs/README.md')];
    await run(checks);
    expect(open(checks)).toEqual([]);
    expect(verdict(checks)).toEqual({ lines: [], exitStatus: 0 });

    write(path, 'changed');
    expect(open(checks)).toEqual(['links']);
    expect(verdict(checks)).toEqual({ lines: ['STALE: links (last ran at aaaa)'], exitStatus: 3 });
  },
);

test.each(['dist/index.html', 'node_modules/.cache/world', 'tools/check/seconds.json'])(
  'a pass still counts after a run has written %s',
  async (path) => {
    const checks = [script('good', '')];
    await run(checks);

    write(path, 'written');
    expect(open(checks)).toEqual([]);
  },
);

test('a pass counts for neither version of a file that changed while it ran', async () => {
  const checks = [script('edited', `fs.writeFileSync('src/kernel.ts', 'changed')`)];
  await run(checks);
  expect(open(checks)).toEqual(['edited']);

  write('src/kernel.ts', PROJECT['src/kernel.ts']);
  expect(open(checks)).toEqual(['edited']);
});

test("a pass doesn't count for a check that has got another file to run", async () => {
  const check = reading('repetitions', 'docs/README.md');
  const withOperand = (operand: string): Check[] => [{ ...check, command: [...check.command, operand] }];
  await run(withOperand(join(root, 'scratch')));

  expect(open(withOperand(join(root, 'other-scratch')))).toEqual([]);
  expect(open(withOperand('test/new.test.ts'))).toEqual(['repetitions']);
});

test('a resumed run repeats what failed or did not run', async () => {
  const begun = [script('good', ''), reading('broken', 'missing'), { ...script('dependent', ''), needs: ['broken'] }];
  await run(begun);

  const checks = [...begun, script('interrupted', '')];
  expect(open(checks, true)).toEqual(['broken', 'dependent', 'interrupted']);
  expect(verdict(checks, true)).toEqual({ lines: ['NOT RUN: interrupted'], exitStatus: 1 });
});

test('after a fix, what failed or had to wait for a failure can be run again', async () => {
  const begun = [script('good', ''), reading('broken', 'missing'), { ...script('dependent', ''), needs: ['broken'] }];
  await run(begun);
  write('missing', 'the fix');

  const failed = new KeptResults(root).failed([...begun, script('never begun', '')]);
  expect(failed).toEqual(begun.slice(1));

  await run(failed);
  expect(new KeptResults(root).failed(begun)).toEqual([]);
});

test("a test runner repeats only its failed files, and their pass doesn't count for all files", async () => {
  const whole: Check = {
    name: 'tests',
    command: node('-e', '', '--'),
    isDivisible: true,
    judge: () => ({ passed: 9, failed: 1, failedFiles: ['a.test.ts'] }),
  };

  for (const checks of [[whole], shardOf([whole], '2/3', () => 1)]) {
    await run(checks);
    const failed = new KeptResults(root).failed(checks);
    expect(failed.map(({ command }) => command)).toEqual([[...whole.command, 'a.test.ts']]);

    await run(failed.map((check) => ({ ...check, judge: () => ({ passed: 1, failed: 0 }) })));
    expect(new KeptResults(root).failed(checks)).toEqual([]);
    expect(open(checks)).toHaveLength(1);
  }
});

test('a skipped test leaves a run incomplete, unless that is allowed', async () => {
  const checks = [{ ...script('engines', ''), judge: () => ({ passed: 1, failed: 0, skipped: ['in WebKit'] }) }];
  await run(checks);

  expect([verdict(checks).exitStatus, open(checks)]).toEqual([3, ['engines']]);
  expect([verdict(checks, true).exitStatus, open(checks, true)]).toEqual([0, []]);
});
