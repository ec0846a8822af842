import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { experiment } from '../../src/analysis/diagnosis/experiment';
import { explain, firstQuestion, type Question } from '../../src/explain/explain';
import { reportOf } from '../../src/explain/report';
import { everydayIf, RELEASE_ONLY } from '../../src/kernel/test-runs';
import { attemptAt, filesOfCase } from './attempted-lab';
import { quorate, temporaryFile } from './quorate';

const read = (name: string) => readFileSync(new URL(`causes/${name}`, import.meta.url), 'utf8');
/**
 * A pattern must match above the hint, and after `>` anywhere. After `!` it must match nowhere on the card, and after `<`
 * not above the hint, which may rightly say the same.
 */
const rows = read('expected.tsv')
  .trim()
  .split('\n')
  .map((row) => row.split('\t'));

const EVERYDAY = ['lvm.wrong.mount-first', 'lvm-2025.wrong.fstype-formats', 'score.wrong.misspelled-attribute'];

async function explained(name: string, asked?: Question) {
  const work = await attemptAt(await filesOfCase(name.split('.')[0] as string), read(`${name}.sh`));
  const question = asked ?? (await firstQuestion(work.lab, await work.end()));
  return (question && (await explain(work, question))) ?? expect.unreachable('nothing fails');
}

for (const [name = '', ...patterns] of rows)
  test(`explains ${name}`, everydayIf(EVERYDAY.includes(name)), async () => {
    const report = reportOf(await explained(name), 'en').join('\n');
    const card = report.slice(report.indexOf('\nSeen: '));
    const [aboveHint] = card.split('\nHint:');

    for (const pattern of patterns)
      if (pattern.startsWith('!')) expect(card).not.toMatch(new RegExp(pattern.slice(1)));
      else if (pattern.startsWith('<')) expect(aboveHint).not.toMatch(new RegExp(pattern.slice(1)));
      else if (pattern.startsWith('>')) expect(report).toMatch(new RegExp(pattern.slice(1)));
      else expect(aboveHint).toMatch(new RegExp(pattern));
  });

test('the guard of lost orders names their line too, and offers only the way back', RELEASE_ONLY, async () => {
  const { cards, repair } = await explained('drbd-split-brain.wrong.wrong-victim', { goal: 'orders' });

  expect(cards).toMatchObject([{ lines: [{ number: 6, machine: 'node1', losesData: true }] }]);
  expect(cards[0]?.repair?.undoBefore?.text).toContain('--discard-my-data');
  expect(repair).toBeNull();
});

test('no repair of another goal is offered once a goal is lost', RELEASE_ONLY, async () => {
  const { cards, repair } = await explained('dr-2025.wrong.both-sites-serve', { goal: 'takeover' });

  expect(cards[0]?.repair?.text.en).toMatch(/serves only while the primary site is down.*First undo/);
  expect(repair).toBeNull();
});

test('the card of a lost race shows the delay that lost it', RELEASE_ONLY, async () => {
  const { cards } = await explained('fence-race.wrong.delay-on-other', { trials: ['race'] });

  expect(cards).toMatchObject([{ lines: [{ text: expect.stringContaining('kill-node2') }] }]);
});

test("a volume's file system is looked at where the volume is active", RELEASE_ONLY, async () => {
  const script = readFileSync('labs/lvm/solution.sh', 'utf8').replace('fstype=xfs', 'fstype=ext4');
  const work = await attemptAt(await filesOfCase('lvm'), script);
  const { look } = (await explain(work, { goal: 'group' })) ?? {};
  const shown = look && (await experiment(await work.end(), look));

  expect(shown?.stdout).toMatch(/ha_lvm_lv_sdc +xfs/);
});

test('--json tells whether the hint has met the goal', RELEASE_ONLY, async () => {
  const script = temporaryFile('attempt.sh', 'node1# true\n');
  const { stdout } = await quorate('lab', 'explain', 'acl', script, '--json');

  expect(JSON.parse(stdout)).toMatchObject({ repair: [expect.anything()], isRepaired: expect.any(Boolean) });
});

test("a question's answer is not given away", RELEASE_ONLY, async () => {
  const solution = readFileSync(new URL('../../labs/cluster-logging/solution.sh', import.meta.url), 'utf8');
  const [line = '', answer = ''] = /^.*lab answer \w+ (.+)$/m.exec(solution) ?? [];
  const script = temporaryFile('attempt.sh', solution.replace(line, ''));

  const { rc, stdout } = await quorate('lab', 'explain', 'cluster-logging', script);
  expect([rc, stdout]).toEqual([1, expect.stringContaining('This goal is a question')]);
  expect(stdout).not.toContain(answer);

  const json = await quorate('lab', 'explain', 'cluster-logging', script, '--json');
  expect(JSON.parse(json.stdout)).toMatchObject({ isQuestion: true, repair: null, isRepaired: false });
});

test('an optional question is no failure, and its answer is not given away either', RELEASE_ONLY, async () => {
  const script = temporaryFile('attempt.sh', read('lost-uplink.unanswered.sh'));
  const { rc, stdout } = await quorate('lab', 'explain', 'lost-uplink', script);
  expect([rc, stdout]).toEqual([0, expect.stringContaining('optional questions aside')]);
  expect(stdout).not.toMatch(/lab answer|\bnone\b/);
});

test('names a background job that the script leaves running, but none that has ended', async () => {
  const solution = readFileSync('labs/first-cluster/solution.sh', 'utf8');
  const jobs = 'node1# sleep 1 &\nnode2# (sleep 3000; pcs cluster stop --all) &\nnode1# sleep 5\n';

  const { rc, stdout } = await quorate('lab', 'explain', 'first-cluster', temporaryFile('attempt.sh', solution + jobs));
  expect(rc).toBe(0);
  expect(stdout.match(/A background job.*/g)).toEqual([expect.stringMatching(/on node2 .*sleep 3000/)]);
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
