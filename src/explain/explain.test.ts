import { describe, expect, test } from 'vitest';
import { readLab } from '../lab/format/read-lab';
import { startWorld } from '../lab/worlds/worlds';
import { expandRanges, parseScript } from '../simulation/scripts/script';
import { explain } from './explain';
import { reportOf } from './report';
import { REPLAYS_MAX } from './slip/search';
import { Replay } from './work/replay';
import { workOfScript } from './work/script-work';

const SOLUTION = `node1-2# mkdir /srv/site
node1-2# echo welcome > /srv/site/index
node1-2# chmod 640 /srv/site/index
`;
const LAB = {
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
};
const FILES = {
  'lab.yaml': JSON.stringify(LAB),
  'en.md': 'Write `welcome` to `/srv/site/index`, with the mode 640.',
  'solution.sh': SOLUTION,
};

async function explained(script: string, files: Record<string, string> = FILES, hasSolution = true) {
  const lab = readLab(null, files);
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(script)));
  return explain(
    await Replay.of(hasSolution ? lab : { ...lab, solutions: [] }, work),
    { goal: 'page' },
    { checksRepair: true },
  );
}

async function slipIn(script: string, hasSolution = true) {
  const { cause, cards } = (await explained(script, FILES, hasSolution)) ?? expect.unreachable('nothing fails');
  return cause && { lines: cause.lines.map(({ number, word }) => [number, word]), note: cards[0]?.note?.en };
}

const TYPO = SOLUTION.replace('welcome', 'welcom');

describe.each([true, false])('with a solution: %s', (hasSolution) => {
  test('a typo that a range repeats is one slip', async () => {
    expect(await slipIn(TYPO, hasSolution)).toEqual({ lines: [[2, 'welcom']], note: 'Try `welcome`.' });
  });

  test('the slip is in the retry, not in the attempt that failed', async () => {
    const script = TYPO.replace('node1-2# echo', 'node1-2# ech welcome > /srv/site/index\nnode1-2# echo');

    expect((await slipIn(script, hasSolution))?.lines).toEqual([[3, 'welcom']]);
  });

  test('a slip that a later line has corrected is not told', async () => {
    const script = `${TYPO.replace('640', '641')}node1-2# sed -i s/com/come/ /srv/site/index\n`;

    expect(await slipIn(script, hasSolution)).toEqual(hasSolution ? { lines: [[3, '641']], note: 'Try `640`.' } : null);
  });
});

test('a refused line is quoted with its error', async () => {
  expect((await slipIn(SOLUTION.replace('chmod', 'chmodd')))?.note).toMatch(/command not found.*Try `chmod`/);
});

test("a program's name that was typed again rightly is no slip", async () => {
  const files = { ...FILES, 'en.md': `${FILES['en.md']} Look with \`stat\`.` };
  const script = SOLUTION.replace('node1-2# chmod', 'node2# chmod 640 /srv/site/index\nnode1# stta /srv/site && chmod');

  expect((await explained(script, files))?.cause?.lines).toMatchObject([{ word: 'stta' }]);
  expect((await explained(`${script}node1# stat /srv/site\n`, files))?.cause).toBeNull();
});

test.each([
  ['unfinished work', 'node1-2# mkdir /srv/site\n'],
  ['a line that another node lacks', SOLUTION.replace('node1-2# echo', 'node1# echo')],
  ['two slips behind one check', TYPO.replace('640', '641')],
  ['a typo whose file was spoiled later', `${TYPO}node1# echo other > /srv/site/index\n`],
])('no cause is made up for %s', async (_, script) => {
  const explanation = await explained(script, FILES, false);

  expect(explanation).toMatchObject({ cause: null, cards: [{ kind: 'unknown', lines: [] }], repair: null });
});

test('a line that another solution has is not called wrong', async () => {
  const otherWay = `${SOLUTION.replace('640', '600')}node1-2# chmod g+r /srv/site/index\n`;
  const lab = readLab(null, FILES);
  const solutions = [...lab.solutions, ...readLab(null, { ...FILES, 'solution.sh': otherWay }).solutions];
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(SOLUTION.replace('640', '600'))));

  expect((await explain(await Replay.of({ ...lab, solutions }, work), { goal: 'page' }))?.cause).toBeNull();
});

test('a correction that only makes its line do nothing is no slip', async () => {
  const files = { ...FILES, 'solution.sh': `${SOLUTION}node1# rm -f /srv/site/index2\n` };

  expect(await explained(`${SOLUTION}node1# rm -f /srv/site/index\n`, files)).toMatchObject({
    cause: null,
    replays: 1,
  });
});

test('however many words are suspected, only a few are replayed', async () => {
  const notes = Array.from({ length: 20 }, (_, at) => `node1# echo welcom > /root/note${at}\n`).join('');

  expect((await explained(notes))?.replays).toBe(REPLAYS_MAX);
});

test('right work has no card', async () => {
  expect(await explained(SOLUTION)).toBeNull();
});

describe("the lab's next hint", () => {
  const command = { machine: 'node2', type: 'chmod 640 /srv/site/index' };
  const hints = [{ goal: 'page', nudge: 'Look at the mode.', diagnosis: 'Others can read it.', command }];
  const filesWith = (fields: object) => ({ ...FILES, 'lab.yaml': JSON.stringify({ ...LAB, hints, ...fields }) });
  const UNFINISHED = SOLUTION.replace('node1-2# chmod', 'node1# chmod');

  test('is the repair', async () => {
    const explanation = (await explained(UNFINISHED, filesWith({}))) ?? expect.unreachable('nothing fails');

    expect(explanation).toMatchObject({ repair: [{ machine: 'node2', text: command.type }], isRepaired: true });
    expect(reportOf(explanation, 'en').slice(-2)).toEqual(['Hint: Others can read it.', `  node2# ${command.type}`]);
  });

  test('has no command where that changes nothing', async () => {
    expect(await explained('node1# true\n', filesWith({}))).toMatchObject({ repair: null, isRepaired: false });
  });

  test("doesn't answer an open question", async () => {
    const goals = [
      { id: 'count', text: 'How many?', checks: [{ answer: '2250', otherwise: 'Count again.' }] },
      ...LAB.goals,
    ];
    const type = 'touch /root/seen; lab answer count 2250';
    const hint = { goal: 'count', nudge: 'Count them.', diagnosis: 'There are many.', command: { ...command, type } };
    const explanation = await explained(UNFINISHED, filesWith({ goals, hints: [hint] }));

    expect(explanation?.subject.id).toBe('page');
    expect(JSON.stringify(explanation)).not.toContain('2250');
  });

  test('warns if it erases a folder', async () => {
    const erasing = [{ ...hints[0], command: { ...command, type: `rm -rf /srv/old; ${command.type}` } }];
    const explanation = await explained(UNFINISHED, filesWith({ hints: erasing }));

    expect(explanation?.cards[0]?.repair?.text.en).toContain('`rm -rf` erases');
  });

  test("is left out if it builds on the card's slip", async () => {
    const repairWith = async (type: string) => {
      const goals = [
        {
          id: 'page',
          text: 'Page',
          succeeds: 'node1# grep -qxf /srv/site/index /etc/greetings || grep -qx welcome /srv/site/index',
        },
      ];
      const explanation = await explained(
        TYPO,
        filesWith({ goals, hints: [{ ...hints[0], command: { machine: 'node1', type } }] }),
      );

      expect(explanation?.cause?.lines).toMatchObject([{ word: 'welcom' }]);
      return explanation?.repair;
    };

    expect(await repairWith('echo welcom > /etc/greetings')).toBeNull();
    expect(await repairWith('echo welcome > /srv/site/index')).toHaveLength(1);
  });

  test('stays locked', async () => {
    const explanation = await explained(UNFINISHED, filesWith({ locked: ['hints'] }));

    expect(explanation?.repair).toBeNull();
    expect(JSON.stringify(explanation)).not.toMatch(/Others can read|Look at the mode/);
  });
});
