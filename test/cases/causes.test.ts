import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { everydayIf, RELEASE_ONLY } from '../../src/kernel/test-runs';
import { quorate, temporaryFile } from './quorate';

const read = (name: string) => readFileSync(new URL(`causes/${name}`, import.meta.url), 'utf8');
/** A pattern must match the cards. After `>` it may match anywhere, and after `!` nowhere. */
const rows = read('expected.tsv')
  .trim()
  .split('\n')
  .map((row) => row.split('\t'));

for (const [name = '', ...patterns] of rows)
  test(`explains ${name}`, everydayIf(name === 'lvm.wrong.mount-first'), async () => {
    // The comments give the cause away.
    const script = temporaryFile('attempt.sh', read(`${name}.sh`).replace(/^#.*\n/gm, ''));
    const { rc, stdout } = await quorate('lab', 'explain', name.split('.')[0] as string, script);
    expect(rc).toBe(1);
    expect(stdout.trim().split('\n').length).toBeLessThanOrEqual(12);
    const cause = stdout.slice(stdout.indexOf('\nSeen: '), stdout.search(/^(Caution:|This) /m));
    for (const pattern of patterns)
      if (pattern.startsWith('!')) expect(stdout).not.toMatch(new RegExp(pattern.slice(1)));
      else if (pattern.startsWith('>')) expect(stdout).toMatch(new RegExp(pattern.slice(1)));
      else expect(cause).toMatch(new RegExp(pattern));
    if (!patterns.some((pattern) => /more remains|next step/.test(pattern)))
      expect(stdout).toMatch(/^(Caution: .* )?This (meets the goal|repairs it) from where you are now:/m);
  });

test("a question's answer is not given away", RELEASE_ONLY, async () => {
  const solution = readFileSync(new URL('../../labs/cluster-logging/solution.sh', import.meta.url), 'utf8');
  const [line = '', answer = ''] = /^.*lab answer \w+ (.+)$/m.exec(solution) ?? [];
  const script = temporaryFile('attempt.sh', solution.replace(line, ''));

  const { rc, stdout } = await quorate('lab', 'explain', 'cluster-logging', script);
  expect([rc, stdout]).toEqual([1, expect.stringContaining('This goal is a question')]);
  expect(stdout).not.toContain(answer);
});

test('an optional question is no failure, and its answer is not given away either', RELEASE_ONLY, async () => {
  const script = temporaryFile('attempt.sh', read('lost-uplink.unanswered.sh'));
  const { rc, stdout } = await quorate('lab', 'explain', 'lost-uplink', script);
  expect([rc, stdout]).toEqual([0, expect.stringContaining('optional questions aside')]);
  expect(stdout).not.toMatch(/lab answer|\bnone\b/);
});

test.each([
  [['lvm'], 'lab explain takes a lab, and one script or result'],
  [['lvm', 'nowhere.sh'], 'nowhere.sh'],
  [['lvm', 'QR1.broken'], 'quorate: '],
])('refuses %s', async (args, message) => {
  expect(await quorate('lab', 'explain', ...args)).toEqual({
    rc: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});

test('names the line of a script that has no prompt', async () => {
  const { rc, stderr } = await quorate('lab', 'explain', 'lvm', temporaryFile('a.sh', 'node1# true\npartprobe\n'));
  expect([rc, stderr]).toEqual([2, expect.stringContaining('a.sh:2: ')]);
});

test.each(['utf8', 'utf16le'] as const)('reads a script that Windows has saved as %s', async (encoding) => {
  const script = temporaryFile('a.sh', Buffer.from('\ufeffnode1# true\r\npartprobe\r\n', encoding));
  const { rc, stderr } = await quorate('lab', 'explain', 'lvm', script);
  expect([rc, stderr]).toEqual([2, expect.stringContaining('a.sh:2: ')]);
});
