import { describe, expect, test } from 'vitest';
import { readLab } from '../lab/format/read-lab';
import { startWorld } from '../lab/worlds/worlds';
import { expandRanges, parseScript } from '../simulation/scripts/script';
import { explain } from './explain';
import { Replay } from './work/replay';
import { workOfScript } from './work/script-work';

interface Exercise {
  readonly task?: string;
  readonly check: string;
  readonly solution: string;
  readonly isSolutionKnown?: boolean;
}

async function explained({ task = 'Do it.', check, solution, isSolutionKnown = true }: Exercise, script: string) {
  const goals = [{ id: 'done', text: 'Done', succeeds: check }];
  const definition = { id: 'blame', title: 'Blame', world: 'bare', machines: ['node1', 'node2'], goals };
  const lab = readLab(null, { 'lab.yaml': JSON.stringify(definition), 'en.md': task, 'solution.sh': solution });
  const work = workOfScript(await startWorld('bare', 1), expandRanges(parseScript(script)));
  const replay = await Replay.of(isSolutionKnown ? lab : { ...lab, solutions: [] }, work);
  const { cause, cards, isRepaired } = (await explain(replay, { goal: 'done' })) ?? {};
  const lines = cause?.lines.map(({ number }) => number);
  const marked = cards?.[0]?.lines.map(({ text, mark }) => mark && text.slice(mark.start, mark.end));
  return { kind: cause?.kind, text: cause?.text.en, lines, marked, isRepaired };
}

describe('two values must be the same', () => {
  const script = (server: string, client: string) =>
    `node1# echo key=${server} > /etc/server.conf\nnode1# printf key=${client} > /etc/client.conf\n`;
  const exercise = {
    check: 'node1# grep -qxF "$(cat /etc/client.conf)" /etc/server.conf',
    solution: script('orange', 'orange'),
  };

  test.each([
    ['lemonn', 'lemon', 1],
    ['lemon', 'lemonn', 2],
  ])('of %s and %s, the one that the task lacks is wrong', async (server, client, line) => {
    for (const isSolutionKnown of [true, false])
      expect(
        await explained({ ...exercise, task: 'Use `lemon`.', isSolutionKnown }, script(server, client)),
      ).toMatchObject({
        text: expect.stringContaining('Try `key=lemon`'),
        lines: [line],
        isRepaired: true,
      });
  });

  test('a correction is not said to be enough while a step remains', async () => {
    const unfinished = {
      task: 'Use `lemon`.',
      check: `${exercise.check} && test -d /etc/ready`,
      solution: `${exercise.solution}node1# mkdir /etc/ready\n`,
    };
    const work = script('lemonn', 'lemon');

    expect((await explained(unfinished, work)).text).not.toContain('Try `key=lemon`');
    expect((await explained(unfinished, `${work}node1# mkdir /etc/ready\n`)).text).toContain('Try `key=lemon`');
  });

  test('the task goes before the solution', async () => {
    expect(await explained({ ...exercise, task: 'Use `orangee`.' }, script('orangee', 'orangey'))).toMatchObject({
      lines: [2],
    });
  });

  test('the solution decides if the task is silent', async () => {
    expect(await explained(exercise, script('orange', 'lemon'))).toMatchObject({ lines: [2], isRepaired: true });
  });

  test.each([
    ['lemon', 'lemonn', false],
    ['lemon', 'lemonn', true],
    ['lemon', 'cherry', true],
  ])('nothing decides between %s and %s (solution: %s), so both are shown', async (server, client, isSolutionKnown) => {
    const { text, lines, marked, isRepaired } = await explained(
      { ...exercise, isSolutionKnown },
      script(server, client),
    );
    expect(text).toMatch(/values must be the same/);
    expect(marked?.toSorted()).toEqual([server, client].sort());
    expect([lines?.toSorted(), isRepaired]).toEqual([[1, 2], true]);
  });

  test.each([
    ['lemon1', 'lemon11', 2],
    ['lemon11', 'lemon1', 1],
  ])('of %s and %s, the repair keeps the one that is like those of other nodes', async (server, client, line) => {
    const work = `${script(server, client)}node2# echo key=lemon2 > /etc/server.conf\n`;
    expect((await explained(exercise, work)).lines?.[0]).toBe(line);
  });
});

describe("a step of the solution sets what a line of the student's does", () => {
  const [write, change, mark] = [
    'node1# echo port=80 > /etc/site.conf\n',
    "node1# sed -i 's/^port=.*/port=8080/' /etc/site.conf\n",
    'node1# touch /etc/site.ready\n',
  ];
  const exercise = { check: 'node1# grep -qx port=8080 /etc/site.conf', solution: write + change + mark };
  const wrong = 'node1# tee /etc/site.conf <<< port=8008\n';

  test.each([
    ['at the end of the work', write + wrong],
    ['in the middle of the work', write + wrong + mark],
  ])('the line is wrong %s', async (_, script) => {
    expect(await explained(exercise, script)).toMatchObject({ kind: 'change', lines: [2], isRepaired: true });
  });

  test('a wrong password is not a missing one', async () => {
    const account = 'node1# useradd ann\n';
    const check = 'node1# dnf -y install sshpass; sshpass -p orange ssh -o StrictHostKeyChecking=no ann@localhost true';
    const password = { check, solution: `${account}node1# echo orange | passwd --stdin ann\n` };
    expect(await explained(password, `${account}node1# echo ann:ornage | chpasswd\n`)).toMatchObject({
      text: expect.not.stringContaining('orange'),
      kind: 'change',
      lines: [2],
      isRepaired: true,
    });
    expect(await explained(password, 'node1# adduser -m ann\n')).toMatchObject({ kind: 'next', lines: [] });
  });

  test('a value that the guide has tried first is no mistake', async () => {
    const task = 'Begin with `port=8008`, and then change it.';
    expect(await explained({ ...exercise, task }, write + wrong)).toMatchObject({ kind: 'next', lines: [] });
  });
});

describe('damage', () => {
  const exercise = { check: 'node1# test -s /etc/hosts', solution: 'node1# true\n', isSolutionKnown: false };
  const script = 'node1# touch /root/a\nnode1# truncate -s 0 /etc/hosts\nnode1# touch /root/b\n';

  test('is traced to the line without which the check passes', async () => {
    expect(await explained(exercise, script)).toMatchObject({ lines: [2] });
  });

  test('is not blamed on a line just because the check passed until then', async () => {
    expect((await explained(exercise, `${script}node1# rm /etc/hosts\n`)).lines ?? []).toEqual([]);
  });
});
