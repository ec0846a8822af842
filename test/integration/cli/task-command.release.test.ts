import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { main } from '../../../src/cli/main';

const root = mkdtempSync(join(tmpdir(), 'quorate-task-'));
afterAll(() => rmSync(root, { recursive: true }));

async function quorate(...args: string[]): Promise<{ status: number; output: string }> {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const status = await main(args);
    return { status, output: spies.flatMap(({ mock }) => mock.calls.map(([text]) => text)).join('') };
  } finally {
    vi.restoreAllMocks();
  }
}

/** A folder with the kind that the manual shows, saved as Windows does. */
function ownKinds(name: string, edit = (text: string) => text): string {
  const [, example = ''] = /```yaml file=\S+\n(.*?)```/s.exec(readFileSync('docs/instructors/tasks.md', 'utf8')) ?? [];
  const folder = join(root, name);

  mkdirSync(folder);
  writeFileSync(join(folder, 'night-job.yaml'), `\ufeff${edit(example).replaceAll('\n', '\r\n')}`);
  return folder;
}

test("the manual's kind is proved, and so is the lab that is made of it", async () => {
  const kinds = ownKinds('sound');
  const lab = join(root, 'homework');
  expect((await quorate('task', 'check', 'night-job', '--kinds', kinds)).output).toContain('1 of 1 proved');

  await quorate('task', 'new', lab, '--seed', '3', '--kind', 'night-job', '--kinds', kinds);
  const { status, output } = await quorate('lab', 'check', lab);
  expect(status, output).toBe(0);
});

test.each([
  ['two-paths', []],
  ['an-exam', ['--exam', '--minutes', '30']],
])('the lab that task new writes for %s passes lab check', { timeout: 1_800_000 }, async (name, options) => {
  const lab = join(root, name);
  await quorate('task', 'new', lab, '--seed', '77351', ...options);

  const { status, output } = await quorate('lab', 'check', lab);
  expect(status, output).toBe(0);
});

test('a check that accepts anything fails the proof', async () => {
  const kinds = ownKinds('lax', (text) => text.replace('== 0', '>= 0'));

  expect(await quorate('task', 'check', 'night-job', '--kinds', kinds, '--only', 'nothing')).toEqual({
    status: 1,
    output: expect.stringContaining('nothing: it passes, but must fail'),
  });
});

test('a misspelt value is reported with its line', async () => {
  const kinds = ownKinds('misspelt', (text) => text.replace('create {{job}}', 'create {{jbo}}'));

  expect((await quorate('task', 'list', '--kinds', kinds)).output).toMatch(/night-job.yaml:8.*jbo/);
});
