import { beforeAll, expect, test } from 'vitest';
import type { World } from '../../world/world';
import { readLab } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { failureReport } from './failure-report';
import { grade } from './goals';
import { hintFor } from './hints';
import { typed } from './testing';
import { recordTrial } from './unscored-trials';

const labWith = (check: string, exam = '[]') =>
  readLab('tiny', {
    'lab.yaml': `id: tiny\ntitle: T\nworld: ready\nmachines: [node1]\ntolerated: all\ngoals: [{id: g, text: G, checks: [${check}]}]\nexam: ${exam}`,
    'en.md': 'a',
    'solution.sh': 'node1# true\n',
  });

const reasonOf = async (check: string, world: World) => (await grade(labWith(check), world))[0]?.reason.en;

let pair: World;
/** Nothing notices when its server dies. */
let unmonitored: World;

beforeAll(async () => {
  pair = await startWorld('after-practice-pair', 1);
  unmonitored = await typed(pair, 'pcs resource op remove website monitor; crm_resource --wait');
}, 120_000);

test('works asks the client, not the cluster', async () => {
  const dead = await typed(unmonitored, 'pkill -9 httpd; sleep 5');
  expect(await reasonOf('{works: apache}', pair)).toBe('');
  expect(await reasonOf('{running: apache}', dead)).toBe('');
  expect(await reasonOf('{works: apache}', dead)).toMatch(/no answer at 192\.168\.90\.200:80/);
  expect(await reasonOf('{works: absent}', pair)).toBe('There is no such resource: absent');
});

test('a server that accepts connections and says nothing does not serve', async () => {
  const stopped = await typed(unmonitored, 'pkill -STOP httpd');
  const check = "{servedAt: {address: '192.168.90.200:80', from: host}}";
  expect(await reasonOf(check, stopped)).toMatch(/no answer/);
});

test('reviewed minds only the rules that it names, and its hint is their cure', async () => {
  const open = await typed(pair, 'pcs property set stonith-enabled=false');
  expect(await reasonOf('{reviewed: [quorum-ignored]}', open)).toBe('');
  expect(await reasonOf('{reviewed: [fencing-disabled]}', open)).toMatch(/stonith-enabled|[fF]encing/);
  expect(await reasonOf('{reviewed: {except: [fencing-disabled]}}', open)).not.toMatch(/stonith-enabled/);
  expect(await reasonOf('{reviewed: all}', await startWorld('ready', 1))).toBe('No cluster is running.');
  expect((await hintFor(labWith('{reviewed: [no-monitor]}'), unmonitored, 'g', 1))?.text.en).toMatch(/monitor/);
});

test('a failed trial tells what was done where, what the client saw and the status, and its replay ends there', async () => {
  const lab = labWith(
    '{running: web}',
    `[{id: kill, title: Kill, do: [{run: {machine: runs(web), command: pkill -9 httpd}}],
       expect: [{within: 20, works: web, text: Works.}, {within: 200, running: web, text: Runs.}]},
      {id: rest, title: Rest, expect: [{works: web, text: Works.}]}]`,
  );
  const [kill, rest] = (await runExam(lab, unmonitored)).faults;
  expect(kill?.evidence).toMatchObject({
    done: [{ en: 'node1# pkill -9 httpd' }],
    client: [{ en: expect.stringMatching(/^web: .*Connection refused/) }],
    status: { text: expect.stringMatching(/website.*Started node1/) },
  });
  expect(rest).toEqual(expect.not.objectContaining({ evidence: expect.anything() }));
  const last = (await recordTrial(lab, 'kill', unmonitored)).moments.at(-1);
  expect(Math.round(((last?.now ?? 0) - unmonitored.now) / 1000)).toBe(20);
});

test('the replay of a failed survives shows the scenario that failed', async () => {
  const lab = labWith('{running: web}', '[{id: stress, title: Stress, expect: [{survives: [kill], text: None.}]}]');
  const [stress] = (await runExam(lab, unmonitored)).faults;
  expect(stress?.evidence?.done.at(-1)?.en).toContain('website');
  const last = (await recordTrial(lab, 'stress', unmonitored)).moments.at(-1) as World;
  expect(await reasonOf('{works: web}', last)).toMatch(/no answer/);
}, 120_000);

test.each([
  [`expect: [{holds: "runs('web') == 'node2'", text: Fine.}]`, 'web runs on node1.'],
  [`expect: [{holds: "file('node2', '/x') == 'y'", text: Fine.}]`, '/x is missing or empty on node2.'],
  [`expect: [{holds: "size(machines.node1.cluster.standby) > 0", text: Fine.}]`, 'cluster.standby is empty on node1.'],
  [
    `expect: [{probe: {machine: node1, run: 'echo no; false'}, text: Fine.}]`,
    "The test's command on node1 printed “no” (exit status 1).",
  ],
  [
    `expect: [{probe: {machine: node1, run: 'pcs resource move web node2 --wait; false'}, text: Fine.}]`,
    "After the test's commands, web runs on node2.",
  ],
  [
    `do: [{powerOff: node2}, {wait: 30}], expect: [], always: {holds: "size(machines.node1.cluster.online) == 2", text: Fine.}`,
    'node1 is alone in a partition with quorum.',
  ],
  [
    `do: [{run: {machine: node2, command: ip addr add 192.168.90.200/24 dev eth1}}],
     expect: [{within: 0, holds: "!('192.168.90.200' in machines.node2.addresses.eth1)", text: Fine.}]`,
    'node1, node2 have 192.168.90.200. web runs on node1.',
  ],
  [
    `do: [{run: {machine: node1, command: pcs cluster config update totem token=90000}}, {powerOff: node1}],
     expect: [{within: 5, holds: "runs('web') == 'node2'", text: Fine.}]`,
    'web is not running. During the test, node2 waited a long time for a membership change. Its length is set by token=90000.',
  ],
])(
  'a failure is titled with the condition that did not hold, and then says what was seen: %s',
  async (fields, seen) => {
    const { faults } = await runExam(labWith('{running: web}', `[{id: t, title: All is well., ${fields}}]`), pair);
    expect(faults.map((fault) => failureReport(fault, 'en'))).toEqual([
      {
        headline: expect.stringMatching(
          /^Failed: “Fine” (was not true( after 5 s)?|stopped being true after [\d.]+ s)\.$/,
        ),
        rest: `At that moment: ${seen}`,
        test: 'Test not passed: “All is well.”',
      },
    ]);
  },
);

test.each([
  { goal: true, trials: [true, true], verdicts: ['passed', 'passed'], passed: true },
  { goal: true, trials: [true, false], verdicts: ['passed', 'failed'], passed: false },
  { goal: true, trials: [false, true], verdicts: ['failed', 'passed'], passed: false },
  { goal: true, trials: [], verdicts: [], passed: true },
  { goal: false, trials: [true], verdicts: [], passed: false },
])('passing takes the goal ($goal) and every trial ($trials)', async ({ goal, trials, verdicts, passed }) => {
  const check = (holds: boolean) => `running: ${holds ? 'web' : 'absent'}`;
  const exam = trials.map((holds, at) => `{id: t${at}, title: T, expect: [{${check(holds)}, text: Runs.}]}`);
  const result = await runExam(labWith(`{${check(goal)}}`, `[${exam.join()}]`), pair);
  expect(result).toMatchObject({ passed, faults: verdicts.map((verdict) => ({ verdict })) });
});
