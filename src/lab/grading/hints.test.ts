import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Trial } from '../format/model';
import { type Lab, readLab } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { adviceFor } from './advice';
import { runExam } from './exam';
import { hintFor, LAST_HINT_STEP } from './hints';
import { tinyLab, withProgress } from './testing';
import { runTrial } from './trial';

const text = '{ko: 가, en: a}';
const ladder = (goal: string, when: string, type: string) => `
  - {goal: ${goal}, when: "${when}", nudge: {ko: ${goal}, en: ${goal}}, diagnosis: {ko: ${goal}, en: ${goal}}, command: {machine: node1, type: '${type}'}}`;
const files = {
  'lab.yaml': `
id: tiny
title: ${text}
world: bare
machines: [node1]
tolerated: all
goals:
  - {id: name, level: required, text: ${text}, checks: [{holds: "machines.node1.hostname == 'a'", otherwise: ${text}}]}
  - {id: file, level: required, text: ${text}, checks: [{holds: "file('node1', '/a') == 'a'", otherwise: ${text}}]}
hints: ${ladder('name', "machines.node1.hostname != 'b'", 'hostnamectl set-hostname b')}${ladder('name', 'true', 'hostnamectl set-hostname a')}${ladder('file', "machines.node1.hostname == 'a'", 'printf a > /a')}
exam:
  - id: late
    title: ${text}
    do: [{run: {machine: node1, command: "(sleep 3; rm /a) &"}}]
    expect: [{text: ${text}, within: 10, holds: "file('node1', '/a') == 'a'"}]
  - id: healed
    title: ${text}
    do: [{run: {machine: node1, command: "(sleep 3; rm /a; sleep 3; printf a > /a) &"}}]
    expect: [{text: ${text}, within: 10, holds: "file('node1', '/a') == 'a'"}]
  - id: nobody
    title: ${text}
    do: [{wait: 1}]
    expect: [{text: ${text}, within: 1, holds: "machines.node1.cluster.resources.A.failed"}]
`,
  'ko.md': '가',
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
};
const lab: Lab = readLab('tiny', files);

async function after(commands: string): Promise<World> {
  const simulation = Simulation.ofFork(await startWorld('bare', 1));
  await simulation.command('node1', commands);
  return simulation.world;
}

const typed = async (world: World, goal: string | null) =>
  (await hintFor(lab, world, goal, LAST_HINT_STEP))?.type?.text;

test('a hint fits the current state', async () => {
  expect(await typed(await after('true'), null)).toBe('hostnamectl set-hostname b');
  expect(await typed(await after('hostnamectl set-hostname b'), null)).toBe('hostnamectl set-hostname a');
  expect(await typed(await after('hostnamectl set-hostname a'), null)).toBe('printf a > /a');
  expect(await typed(await after('hostnamectl set-hostname a; printf a > /a'), null)).toBeUndefined();
}, 60_000);

test("a goal that depends on another gets that goal's hint", async () => {
  const world = await after('true');
  expect(await typed(world, 'file')).toBe('hostnamectl set-hostname b');
  expect(await hintFor(lab, world, 'file', 0)).toMatchObject({
    goal: 'file',
    text: { en: 'Something else comes first. name' },
  });
});

test('the exam begins when every required goal is met', async () => {
  expect(await runExam(lab, await after('hostnamectl set-hostname a'))).toEqual({ passed: false, faults: [] });
  const result = await runExam(lab, await after('hostnamectl set-hostname a; printf a > /a'));
  expect(result.faults.map(({ id, verdict }) => `${id} ${verdict}`)).toEqual([
    'late failed',
    'healed passed',
    'nobody failed',
  ]);
  expect(JSON.stringify(result)).not.toContain('machines.');
});

test('an expectation must still hold at its deadline', async () => {
  const [late, healed] = lab.exam;
  const world = await after('printf a > /a');
  expect(late && (await runTrial(late, world)).detail.en).toBe(
    '“a” was not true after 10 s. At that moment: /a is missing or empty on node1.',
  );
  expect(healed && (await runTrial(healed, world)).detail.en).toMatch(/^a\. That took [67]\.\d s\.$/);
});

test('a failed trial tells of a command of its own that failed', async () => {
  const trial = { ...(lab.exam[0] as Trial), actions: [{ run: { machine: 'node1', command: 'cat /b' } }] };
  expect((await runTrial(trial, await after('true'))).detail.en).toContain(
    "the test's command on node1 failed (exit status 1): “cat: /b: No such file or directory”",
  );
  expect(await runTrial(trial, await after('printf a > /a'))).toMatchObject({
    verdict: 'passed',
    detail: { en: 'a.' },
  });
});

test('the hints for eth1 never make a second connection of that name', async () => {
  const folder = new URL('../../../labs/cluster-lab/', import.meta.url);
  const read = (name: string) => readFileSync(new URL(name, folder), 'utf8');
  const names = ['lab.yaml', 'ko.md', 'en.md', 'solution.sh'];
  const first = readLab('cluster-lab', Object.fromEntries(names.map((name) => [name, read(name)])));
  const world = await after(
    'nmcli con add con-name eth1 ipv4.addresses 10.0.0.1/24 ipv4.method manual type ethernet ifname eth1',
  );
  const hint = await hintFor(first, world, 'network', LAST_HINT_STEP);
  const simulation = Simulation.ofFork(world);
  await simulation.command('node1', hint?.type?.text ?? '');
  const { stdout } = await simulation.command('node1', 'nmcli -g NAME con show; ip -br -4 addr show eth1');
  expect(stdout.match(/^eth1$/gm)).toHaveLength(1);
  expect(stdout).toContain('192.168.90.110/24');
}, 60_000);

test('a hint says to wait while its machine is about to go down', async () => {
  const slow = readLab('tiny', {
    ...files,
    'lab.yaml': files['lab.yaml']
      .replace('machines: [node1]', 'machines: [node1, node2]')
      .replace("'printf a > /a'", "'sleep 30; printf a > /a'"),
  });
  const advice = async (commands: string) =>
    (await adviceFor(slow, await after(`hostnamectl set-hostname a; ${commands}`), 'file'))?.command;
  expect(await advice('true')).toMatchObject({ machine: 'node1', text: 'sleep 30; printf a > /a' });
  expect(await advice('systemd-run --on-active=10 --timer-property=AccuracySec=1s reboot')).toMatchObject({
    machine: 'node2',
    text: 'sleep 120',
  });
}, 60_000);

test("a later question's hint is no prerequisite", async () => {
  const ladder = (goal: string, type: string) => ({
    goal,
    nudge: goal,
    diagnosis: goal,
    command: { machine: 'node1', type },
  });
  const goals = [
    { id: 'file', text: 'File.', checks: [{ holds: "file('node1', '/a') == 'a'", otherwise: 'Missing.' }] },
    { id: 'count', text: 'How many?', checks: [{ answer: '7', otherwise: 'Count again.' }] },
  ];
  const withQuestion = tinyLab(goals, { hints: [ladder('file', 'touch /b'), ladder('count', 'lab answer count 7')] });

  const advice = await adviceFor(withQuestion, withProgress(await after('true'), {}), 'file');

  expect(advice?.ladder?.goal).toBe('file');
});
