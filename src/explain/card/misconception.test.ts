import { expect, test } from 'vitest';
import { MISCONCEPTIONS_FILE } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { tinyLab } from '../../lab/grading/testing';
import { startWorld } from '../../lab/worlds/worlds';
import { parseScript } from '../../simulation/scripts/script';
import { explain } from '../explain';
import { Replay } from '../work/replay';
import { workOfScript } from '../work/script-work';

const TEXT = 'It seems temporary. But it must last.';
const GOALS = [{ succeeds: 'node1# test -f /root/a' }, { succeeds: 'node1# test -f /root/b' }];
const SOLUTION = 'node1# touch /root/a\nnode1# touch /root/b\n';

async function explained(script: string, options: Record<string, string> = {}) {
  const { goal = 'g0', solution = SOLUTION, append = 'node1# rm -f /root/a; echo 1 > /tmp/a', ...fields } = options;
  const attempts = [{ append }];
  const entry = { when: "file('node1', '/tmp/a') != ''", en: TEXT, explains: ['g0'], attempts, ...fields };
  const files = {
    ...tinyLab(GOALS, { world: 'bare' }).files,
    'solution.sh': solution,
    [MISCONCEPTIONS_FILE]: JSON.stringify([entry]),
  };
  const work = await Replay.of(readLab(null, files), workOfScript(await startWorld('bare', 1), parseScript(script)));
  return explain(work, { goal });
}

async function cardsFor(script: string, options?: Record<string, string>) {
  const { cards = [] } = (await explained(script, options)) ?? {};
  return cards.map(({ rule, lines, repair }) => ({
    rule: rule?.en,
    lines: lines.map(({ number }) => number),
    hasRepair: Boolean(repair?.commands.length),
  }));
}

const MISPLACED = 'node1# echo 1 > /srv/a\nnode1# cp /srv/a /tmp/a\nnode1# echo 2 >> /tmp/a\n';

test('the card has the written explanation, its line, and a repair that ends the effect', async () => {
  const when = "file('node1', '/tmp/a') != '' && file('node1', '/root/a') == ''";
  const solution = 'node1# install /etc/hosts /root/a\n';

  expect(await cardsFor(MISPLACED, { when, solution, command: 'cp' })).toEqual([
    { rule: TEXT, lines: [2], hasRepair: true },
  ]);
});

test('commands that pass the check, but leave the effect, are no repair', async () => {
  expect(await cardsFor('node1# cp /etc/hosts /tmp/a\n')).toEqual([{ rule: TEXT, lines: [1], hasRepair: false }]);
});

test('the line after which the effect shows is not named if the effect comes without it too', async () => {
  expect(await cardsFor(MISPLACED, { solution: 'node1# true\n' })).toMatchObject([{ rule: TEXT, lines: [] }]);
});

test('it needs no repair', async () => {
  expect(await cardsFor('node1# hostname > /tmp/a\n', { solution: 'node1# true\n' })).toEqual([
    { rule: TEXT, lines: [1], hasRepair: false },
  ]);
});

test('without a repair, the way back is to undo the line', async () => {
  const explanation = await explained('node1# hostname > /tmp/a\n', { solution: 'node1# true\n' });

  expect(explanation?.cards[0]?.repair?.text.en).toContain('Undo to before `hostname > /tmp/a` on node1');
});

test('an entry may name an earlier line', async () => {
  expect(await cardsFor(MISPLACED, { command: 'echo' })).toMatchObject([{ rule: TEXT, lines: [1] }]);
});

test('an effect of two lines shows both', async () => {
  const work = 'node1# echo 1 > /srv/a\nnode1# echo look\nnode1# echo 2 | cat - /srv/a > /tmp/a\n';

  expect(await cardsFor(work, { command: 'echo' })).toMatchObject([{ rule: TEXT, lines: [1, 3] }]);
});

test.each([
  ['for another goal', MISPLACED, { goal: 'g1' }],
  ['once the effect is gone', `${MISPLACED}node1# rm -f /tmp/a\n`, {}],
  [
    'where a failed command may have the same effect',
    'node1# touch /rot/a\n',
    { when: "file('node1', '/root/a') == ''" },
  ],
  [
    "where the author's attempt passes this check",
    'node1# cp /etc/hosts /tmp/a\n',
    { append: 'node1# echo 1 > /tmp/a' },
  ],
  ['where the check passes with its effect, and no line has caused that', 'node1# true\n', { when: 'true' }],
  ['beside a line that is at fault', `${MISPLACED}node1# touch /root/a\nnode1# rm -f /root/a\n`, { command: 'cp' }],
  ['from a faulty file', MISPLACED, { when: '(' }],
])('it is not shown %s', async (_, script, fields) => {
  const cards = await cardsFor(script, fields);

  expect(cards).not.toEqual([]);
  expect(cards.map(({ rule }) => rule)).not.toContain(TEXT);
});
