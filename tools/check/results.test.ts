import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Check } from './check';
import { node } from './commands';
import { traced } from './inputs/read-log';
import { KeptResults } from './results';
import { runChecks } from './runner';
import { verdictOf } from './verdict';

const lab = (id: string, more = 'title: A lab') => `id: ${id}\ngoals: []\n${more}\n`;

const PROJECT = {
  'package-lock.json': '{}',
  'src/kernel.ts': 'code',
  'src/pages/headline.ts': 'code',
  'src/pages/page.css': 'styles',
  'docs/README.md': 'text',
  'labs/one/lab.yaml': lab('one'),
  'labs/two/lab.yaml': lab('two', 'after: one'),
  'dist/assets/one-12345678.js': '',
  'dist/assets/two-1234-678.js': '',
  'dist/assets/Manual-12345678.js': '',
  'dist/assets/student-guides-12345678.js': '',
};

let root: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

beforeEach(() => {
  vi.stubEnv('QUORATE_EXTERNAL_DATA', '');
  root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-project-')));
  mkdirSync(join(root, 'test-results'));
  for (const [path, text] of Object.entries(PROJECT)) write(path, text);
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const script = (name: string, code: string): Check => ({
  name,
  command: node('-e', `process.chdir(${JSON.stringify(root)}); ${code}`),
  isTraced: true,
});

const reading = (name: string, path: string) => script(name, `fs.readFileSync('${path}')`);

async function run(checks: readonly Check[]): Promise<void> {
  const results = new KeptResults(root);
  const prepared = checks.map((check) => traced(check, root, join(root, 'test-results')));

  await runChecks(
    prepared,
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

test('editing a lab or the manual repeats only the checks that may have read it', async () => {
  const checks = [
    reading('file', 'labs/one/lab.yaml'),
    script('probe', `fs.existsSync('docs/README.md'); fs.existsSync('labs/two/before.sh')`),
    script('listing', `fs.promises.readdir('labs/two')`),
    script('child', `child_process.execFileSync(process.execPath, ['-e', 'fs.readFileSync("docs/README.md")'])`),
    { ...reading('untraced', 'src/kernel.ts'), isTraced: false },
  ];
  await run(checks);

  write('docs/README.md', 'changed');
  expect(open(checks)).toEqual(['child', 'untraced']);

  write('docs/README.md', PROJECT['docs/README.md']);
  expect(open(checks)).toEqual([]);

  write('labs/two/before.sh', 'new');
  expect(open(checks)).toEqual(['probe', 'listing', 'untraced']);
});

test.each([
  ['docs/README.md', 'changed', ['manual', 'search']],
  ['labs/two/en.md', 'new', ['two']],
  ['labs/one/solution.sh', 'new', ['one', 'two']],
  ['labs/one/lab.yaml', lab('one', 'title: Another title'), ['one', 'two', 'manual', 'search']],
])('a browser test depends on %s if it downloaded something made from it', async (path, text, repeated) => {
  const checks = [
    reading('one', 'dist/assets/one-12345678.js'),
    reading('two', 'dist/assets/two-1234-678.js'),
    reading('manual', 'dist/assets/Manual-12345678.js'),
    reading('search', 'dist/assets/student-guides-12345678.js'),
  ];
  await run(checks);

  write(path, text);
  expect(open(checks)).toEqual(repeated);
});

test.each([
  ['src/pages/page.css', ['bundler', 'browser', 'untraced']],
  ['src/pages/home/New.tsx', ['bundler', 'browser', 'untraced']],
  ['index.html', ['bundler', 'browser', 'untraced']],
  ['src/pages/headline.ts', ['importer', 'bundler', 'browser', 'untraced']],
  ['src/kernel.ts', ['proof', 'importer', 'bundler', 'browser', 'untraced']],
])('after a change to %s, the passes of %j are stale, and no others', async (path, stale) => {
  const checks = [
    reading('proof', 'labs/one/lab.yaml'),
    reading('importer', 'src/pages/headline.ts'),
    script('bundler', `fs.readdirSync('src', { recursive: true })`),
    reading('browser', 'dist/assets/one-12345678.js'),
    { ...script('untraced', ''), isTraced: false },
  ];
  await run(checks);

  write(path, 'changed');
  expect(open(checks)).toEqual(stale);
  expect(verdict(checks).exitStatus).toBe(3);
});

test('a browser test depends on the manual if that has no chunk of its own', async () => {
  rmSync(join(root, 'dist/assets/Manual-12345678.js'));
  const checks = [reading('one', 'dist/assets/one-12345678.js')];
  await run(checks);

  write('docs/README.md', 'changed');
  expect(open(checks)).toEqual(['one']);
});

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

test('a skipped test leaves a run incomplete, unless that is allowed', async () => {
  const checks = [{ ...script('engines', ''), judge: () => ({ passed: 1, failed: 0, skipped: ['in WebKit'] }) }];
  await run(checks);

  expect([verdict(checks).exitStatus, open(checks)]).toEqual([3, ['engines']]);
  expect([verdict(checks, true).exitStatus, open(checks, true)]).toEqual([0, []]);
});
