import { expect, test } from 'vitest';
import { MISCONCEPTIONS_FILE } from '../lab/format/files';
import { readLab } from '../lab/format/read-lab';
import { tinyLab } from '../lab/grading/testing';
import { startWorld } from '../lab/worlds/worlds';
import { parseScript } from '../simulation/scripts/script';
import { explain } from './explain';
import { Replay } from './work/replay';
import { workOfScript } from './work/script-work';

const TEXT = 'It seems temporary. But it must last.';
const GOALS = [{ succeeds: 'node1# test -f /root/a' }, { succeeds: 'node1# test -f /root/b' }];
const SOLUTION = 'node1# touch /root/a\nnode1# touch /root/b\n';

async function explained(script: string, { goal = 'g0', ...fields }: Record<string, string> = {}) {
  const attempts = [{ append: 'node1# rm -f /root/a; echo 1 > /tmp/a' }];
  const entry = { when: "file('node1', '/tmp/a') != ''", en: TEXT, explains: ['g0'], attempts, ...fields };
  const files = {
    ...tinyLab(GOALS, { world: 'bare' }).files,
    'solution.sh': SOLUTION,
    [MISCONCEPTIONS_FILE]: JSON.stringify([entry]),
  };
  const work = await Replay.of(readLab(null, files), workOfScript(await startWorld('bare', 1), parseScript(script)));
  return (await explain(work, { goal })) ?? expect.unreachable('nothing fails');
}

async function cardFor(script: string, fields?: Record<string, string>) {
  const { rule, lines } = (await explained(script, fields)).cards[0] ?? expect.unreachable('there is no card');
  return { rule: rule?.en, lines: lines.map(({ number }) => number) };
}

const MISPLACED = 'node1# echo 1 > /srv/a\nnode1# cp /srv/a /tmp/a\nnode1# echo 2 >> /tmp/a\n';

test('the written explanation is shown without a replay, and without a line unless the entry names one', async () => {
  expect(await explained(MISPLACED)).toMatchObject({
    cause: { kind: 'change', label: { en: 'It seems temporary.' } },
    cards: [{ kind: 'missing', rule: { en: TEXT }, lines: [] }],
    replays: 0,
  });
});

test('without a hint, the way back is to undo the line', async () => {
  const { cards, repair } = await explained(MISPLACED, { command: 'cp' });

  expect(repair).toBeNull();
  expect(cards[0]?.repair?.undoBefore).toEqual({ machine: 'node1', text: 'cp /srv/a /tmp/a' });
});

test('an entry may name an earlier line', async () => {
  expect(await cardFor(MISPLACED, { command: 'echo' })).toEqual({ rule: TEXT, lines: [1] });
});

test('an effect of two lines shows both', async () => {
  const work = 'node1# echo 1 > /srv/a\nnode1# echo look\nnode1# echo 2 | cat - /srv/a > /tmp/a\n';

  expect(await cardFor(work, { command: 'echo' })).toEqual({ rule: TEXT, lines: [1, 3] });
});

test('a line that was taken back is not shown', async () => {
  const work = 'node1# echo 1 > /tmp/a\nnode1# rm -f /tmp/a\nnode1# echo 2 > /tmp/a\n';

  expect(await cardFor(work, { command: 'echo' })).toEqual({ rule: TEXT, lines: [3] });
});

test('a line stays to blame if its effect is only out of view for a while', async () => {
  const work = 'node1# echo 1 > /tmp/a\nnode1# mv /tmp/a /tmp/b\nnode1# echo look\nnode1# mv /tmp/b /tmp/a\n';

  expect(await cardFor(work, { command: 'echo' })).toEqual({ rule: TEXT, lines: [1] });
});

test('a misspelled command that has the same effect goes first', async () => {
  const card = await cardFor('node1# touch /rot/a\n', { when: "file('node1', '/root/a') == ''" });

  expect(card).toEqual({ rule: undefined, lines: [1] });
});

test.each([
  ['for another goal', MISPLACED, { goal: 'g1' }],
  ['once the effect is gone', `${MISPLACED}node1# rm -f /tmp/a\n`, {}],
  ['if its command was not typed', MISPLACED, { command: 'install' }],
  ['from a faulty file', MISPLACED, { when: '(' }],
])('it is not shown %s', async (_, script, fields) => {
  expect((await cardFor(script, fields)).rule).not.toBe(TEXT);
});
