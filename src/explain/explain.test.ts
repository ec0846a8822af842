import { describe, expect, test } from 'vitest';
import { readLab } from '../lab/format/read-lab';
import { startWorld } from '../lab/worlds/worlds';
import { expandRanges, parseScript } from '../simulation/scripts/script';
import { explain } from './explain';
import { remedyOf } from './report';
import { Replay } from './work/replay';
import { workOfScript } from './work/script-work';

const SOLUTION = `node1-2# mkdir /srv/site
node1-2# echo welcome > /srv/site/index
node1-2# chmod 640 /srv/site/index
`;
const FILES = {
  'lab.yaml': JSON.stringify({
    id: 'site',
    title: 'Site',
    world: 'bare',
    machines: ['node1', 'node2'],
    goals: [
      {
        id: 'page',
        text: 'Page',
        succeeds: 'node1-2# grep -qx welcome /srv/site/index && test $(stat -c %a /srv/site/index) = 640',
      },
      { id: 'motd', text: 'Kept', guard: true, succeeds: 'node1# test -e /etc/motd' },
    ],
  }),
  'en.md': 'Write `welcome` to `/srv/site/index`, with the mode 640.',
  'solution.sh': SOLUTION,
};

test.each([
  ['the whole goal', SOLUTION, 'This meets the goal'],
  [
    'a part of it',
    SOLUTION.replace(
      /.*chmod.*\n/,
      'node1# chmod 640 /srv/site/index\nnode2# rm -r /srv/site\nnode2# touch /srv/site\n',
    ),
    'more remains to be done',
  ],
])('a repair that reaches %s says so', async (_, script, claim) => {
  const steps = expandRanges(parseScript(script.replace('welcome', 'welcom')));
  const work = await Replay.of(readLab(null, FILES), workOfScript(await startWorld('bare', 1), steps));
  const explanation = await explain(work, { goal: 'page' });
  expect(explanation && remedyOf(explanation).text.en).toContain(claim);
});

async function explained(script: string, hasSolution = true) {
  const lab = readLab(null, FILES);
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(script)));
  const explanation = await explain(await Replay.of(hasSolution ? lab : { ...lab, solutions: [] }, work), {
    goal: 'page',
  });
  return (
    explanation && {
      kind: explanation.cause?.kind,
      lines: explanation.cause?.lines.map(({ number }) => number),
      repair: explanation.repair?.map(({ machine, text }) => `${machine}# ${text}`),
    }
  );
}

describe.each([true, false])('with a solution: %s', (hasSolution) => {
  test('a typo that a range repeats is one cause', async () => {
    expect(await explained(SOLUTION.replace('welcome', 'welcom'), hasSolution)).toEqual({
      kind: 'change',
      lines: [2],
      repair: ['node1# echo welcome > /srv/site/index', 'node2# echo welcome > /srv/site/index'],
    });
  });

  test('a line is missing on another node', async () => {
    expect(await explained(SOLUTION.replace('node1-2# echo', 'node1# echo'), hasSolution)).toEqual({
      kind: 'repeat',
      lines: [2],
      repair: ['node2# echo welcome > /srv/site/index', 'node2# chmod 640 /srv/site/index'],
    });
  });

  test('a later line spoils the work', async () => {
    expect(
      await explained(`${SOLUTION}node2# ls /srv\nnode2# sed -i s/wel/un/ /srv/site/index\n`, hasSolution),
    ).toMatchObject({
      kind: 'leave-out',
      lines: [5],
      repair: [expect.stringContaining('welcome')],
    });
  });

  test('the slip is in the retry, not in the attempt that failed', async () => {
    const script = SOLUTION.replace(
      'node1-2# echo welcome',
      'node1-2# ech welcome > /srv/site/index\nnode1-2# echo welcom',
    );
    expect((await explained(script, hasSolution))?.lines).toEqual([3]);
  });
});

test('a line came too early', async () => {
  const [folder, page, mode] = SOLUTION.split('\n');
  const script = [folder, 'node1# echo welcome > /srv/site/index', mode, page?.replace('node1-2', 'node2')].join('\n');
  expect(await explained(script)).toMatchObject({ kind: 'move', repair: ['node2# chmod 640 /srv/site/index'] });
});

test('two slips are found together', async () => {
  expect(await explained(SOLUTION.replace('welcome', 'welcom').replace('640', '641'))).toMatchObject({
    kind: 'change',
    lines: expect.arrayContaining([2, 3]),
  });
});

test('unfinished work gets its next step, and no blame', async () => {
  expect(await explained('node1-2# mkdir /srv/site\nnode1# touch /root/notes\n')).toEqual({
    kind: 'next',
    lines: [],
    repair: ['node1# echo welcome > /srv/site/index'],
  });
});

test('a slip is found although the work is unfinished', async () => {
  expect(await explained('node1-2# mkdir /srv/site\nnode1-2# echo welcom > /srv/site/index\n')).toMatchObject({
    kind: 'change',
    lines: [2],
  });
});

test('without a solution, only the machines that need a line are named', async () => {
  const lab = { ...readLab(null, FILES), solutions: [], machines: ['node1', 'node2', 'node3'] };
  const script = SOLUTION.replace('node1-2# mkdir', 'node1# mkdir');
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(script)));
  expect((await explain(await Replay.of(lab, work), { goal: 'page' }))?.cause?.machines).toEqual(['node2']);
});

test('without a solution, commands that were entered together are repeated together', async () => {
  const script = 'node1# mkdir /srv/site && echo welcome > /srv/site/index; chmod 640 /srv/site/index\n';
  expect((await explained(script, false))?.repair).toEqual([
    'node2# mkdir /srv/site',
    'node2# echo welcome > /srv/site/index',
    'node2# chmod 640 /srv/site/index',
  ]);
});

test('no cause is made up', async () => {
  expect(await explained('node1-2# mkdir /srv/site\n', false)).toEqual({});
  expect(await explained(SOLUTION)).toBeNull();
});

test('of a missing line of the solution, only the part that was not done in other words is named', async () => {
  const lab = readLab(null, { ...FILES, 'solution.sh': SOLUTION.replace('\nnode1-2# echo', ' -p && echo') });
  const script = `node1-2# install -d /srv/site
node1# echo welcome > /srv/site/index
node1-2# chmod 640 /srv/site/index
`;
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(script)));
  expect((await explain(await Replay.of(lab, work), { goal: 'page' }))?.cause?.corrected).toEqual([
    { machine: 'node2', text: 'echo welcome > /srv/site/index' },
  ]);
});

test('waits do not decide which solution the work is compared with', async () => {
  const waits = 'node1# sleep 1; sleep 2; sleep 3\n';
  const otherWay = `${waits}node1-2# install -D -m 640 /dev/null /srv/site/index && printf 'welcome' >> /srv/site/index\n`;
  const lab = readLab(null, FILES);
  const solutions = [...lab.solutions, ...readLab(null, { ...FILES, 'solution.sh': otherWay }).solutions];
  const steps = expandRanges(parseScript(`node1-2# mkdir /srv/site\n${waits}`));
  const work = await Replay.of({ ...lab, solutions }, workOfScript(await startWorld('bare', 1), steps));
  expect((await explain(work, { goal: 'page' }))?.cause?.corrected).toEqual([
    { machine: 'node1', text: 'echo welcome > /srv/site/index' },
    { machine: 'node2', text: 'echo welcome > /srv/site/index' },
  ]);
});

test('a missing loop is called by the command that it repeats', async () => {
  const solution = SOLUTION.replace('mkdir /srv/site', () => 'for n in 5; do mkdir -m $((750+n)) /srv/site; done');
  const lab = readLab(null, { ...FILES, 'solution.sh': solution });
  const steps = expandRanges(parseScript(SOLUTION.replace(/.*mkdir.*\n/, '')));
  const work = await Replay.of(lab, workOfScript(await startWorld('bare', 1), steps));
  expect((await explain(work, { goal: 'page' }))?.cause?.label.en).toContain('mkdir');
});

test('a line that another solution has is not called wrong', async () => {
  const lab = readLab(null, FILES);
  const otherWay = `node1-2# install -D /dev/null /srv/site/index
node1-2# chmod 600 /srv/site/index
node1-2# tee /srv/site/index <<< welcome
node1-2# chmod g+r /srv/site/index
`;
  const solutions = [...lab.solutions, ...readLab(null, { ...FILES, 'solution.sh': otherWay }).solutions];
  const steps = expandRanges(parseScript(SOLUTION.replace('640', '600')));
  const work = await Replay.of({ ...lab, solutions }, workOfScript(await startWorld('bare', 1), steps));
  const [card] = (await explain(work, { goal: 'page' }))?.cards ?? [];

  expect(card).toMatchObject({ kind: 'missing', lines: [], note: undefined, fact: undefined, rule: undefined });
  expect(card?.repair?.commands[0]?.text).toContain('640');
});
