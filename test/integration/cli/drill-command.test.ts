import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { readLabFiles } from '../../../src/cli/labs';
import { main } from '../../../src/cli/main';
import { readAnswerKey } from '../../../src/drills/answer-key';
import { labOfStudent } from '../../../src/drills/student-lab';
import { problemsOf } from '../../../src/lab/format/read-lab';

const root = mkdtempSync(join(tmpdir(), 'quorate-drill-'));
afterAll(() => rmSync(root, { recursive: true }));

async function drill(...args: string[]): Promise<[status: number, stdout: string, stderr: string]> {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const status = await main(['drill', ...args]);
    const [stdout = '', stderr = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return [status, stdout, stderr];
  } finally {
    vi.restoreAllMocks();
  }
}

/** A folder with the cause that the manual shows, saved as Windows does. */
function ownCauses(name: string, edit = (text: string) => text): string {
  const [, example = ''] = /```yaml file=\S+\n(.*?)```/s.exec(readFileSync('docs/instructors/drills.md', 'utf8')) ?? [];
  mkdirSync(join(root, name));
  writeFileSync(join(root, name, 'old-ban.yaml'), `\ufeff${edit(example).replaceAll('\n', '\r\n')}`);
  return join(root, name);
}

test('list prints a JSON line for each cause', async () => {
  const [, stdout] = await drill('list', '--json', '--topic', 'nfs');
  const causes = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(causes).toContainEqual(expect.objectContaining({ id: 'export-read-only', symptom: 'down', latent: false }));
  expect(new Set(causes.map(({ topic }) => topic))).toEqual(new Set(['nfs']));
});

test('new writes a lab with its solution and shortcuts, and keeps an existing folder', async () => {
  const folder = join(root, 'week3');
  expect((await drill('new', folder, '--seed', '7', '--cause', 'fence-race'))[0]).toBe(0);
  const files = readLabFiles(folder);
  expect(problemsOf(files)).toEqual([]);
  expect(files['wrong/disable-fencing.sh']).toContain(files['solution.sh']);
  expect(readAnswerKey(files)?.causes[0]?.id).toBe('fence-race');
  expect(await drill('new', folder, '--seed', '8')).toEqual([2, '', `quorate: ${folder} isn't empty\n`]);
});

test("the manual's cause proves, and a set carries it", async () => {
  const causes = ownCauses('mine');
  expect(
    await drill('check', '--cause', 'old-ban', '--causes', causes, '--count', '1', '--difficulty', 'beginner'),
  ).toEqual([0, 'ok   seed 1, pair, down: old-ban\n1 of 1 drills proved\n', '']);
  await drill('set', join(root, 'week4'), '--seed', '1', '--topic', 'constraints', '--causes', causes);
  const set = readLabFiles(join(root, 'week4'));
  const causeOf = async (seed: number) => readAnswerKey(await labOfStudent(set, seed))?.causes[0]?.id;
  let seed = 0;
  while (seed < 60 && (await causeOf(seed)) !== 'old-ban') seed++;
  expect(seed).toBeLessThan(60);
});

test.each([
  [[], /needs --seed N/],
  [['--seed', '1.5'], /--seed takes a whole number/],
  [['--seed', '1', '--topic', 'ceph'], /there is no topic "ceph"; there are: membership/],
  [['--seed', '1', '--topic', 'nfs', '--cause', 'fence-race'], /no cause fits/],
  [['--seed', '1', '--causes', join(root, 'absent')], /ENOENT/],
  [
    ['--seed', '1', '--causes', ownCauses('bad', (text) => text.replace('latent:', 'latnet:'))],
    /old-ban.yaml:8: .*write latent/,
  ],
])('new %j is refused and writes nothing', async (args, message) => {
  const [status, , stderr] = await drill('new', join(root, 'refused'), ...args);
  expect([status, existsSync(join(root, 'refused'))]).toEqual([2, false]);
  expect(stderr).toMatch(message);
});
