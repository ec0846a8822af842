/** A resource that is active twice is traced to a loss of contact only as far as the files show it. */

import { expect, test } from 'vitest';
import { given } from '../reports';
import { log, storyOf, summaryOf } from './written-logs';

const ran = (time: number, task: string, node: string, resource = 'web', result = 'ok') =>
  `${time} pacemaker-controld Result of ${task} operation for ${resource} on ${node}: ${result}`;

const foundTwice = (time: number, resource: string) =>
  `${time} pacemaker-schedulerd ocf resource ${resource} might be active on 2 nodes (attempting recovery)`;

function side(node: string, peer: string, backAt: number, own: string[]) {
  const rows = [
    '0 pacemaker-controld State transition S_TRANSITION_ENGINE -> S_IDLE',
    '97 corosync [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)',
    `100 pacemaker-controld Node ${peer} state is now lost`,
    `${backAt} pacemaker-controld Node ${peer} state is now member`,
    ...own,
  ];
  return log(node, rows.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)).join('\n'));
}

/** The logs of a split in which b takes web over from a. */
function split({ onA = [] as string[], onB = [] as string[], startAt = 102, backAt = 400 } = {}) {
  return [
    side('a', 'b', backAt, [ran(1, 'start', 'a'), ran(401, 'stop', 'a'), ran(403, 'start', 'a'), ...onA]),
    side('b', 'a', backAt, [ran(startAt, 'start', 'b'), foundTwice(401, 'web'), ran(401, 'stop', 'b'), ...onB]),
  ] as const;
}

async function firstCauses(files: ReturnType<typeof split>) {
  const { summary } = await storyOf(...files);
  return summary.filter(({ topic }) => topic === 'cause').map(({ statements }) => statements[0]?.text.en);
}

test('a healed split brain is one incident that begins with the loss of contact', async () => {
  const files = split({ onB: [ran(102, 'start', 'b', 'fence-a'), foundTwice(401, 'fence-a')] });
  expect(await firstCauses(files)).toEqual([expect.stringContaining('lost contact')]);

  const summary = await summaryOf(...files);
  expect(summary).toContain('web started on b at 10:01:42, while a was out of contact. This was a split brain');
  expect(summary).toContain('on both nodes for at least 4 min 58 s before the cluster noticed at 10:06:41');
  expect(summary).toContain('Check stonith-enabled');
});

test('the log of one side does not prove that it ran on both', async () => {
  const summary = await summaryOf(split()[1]);
  expect(summary).toContain('may have been a split brain');
  expect(summary).not.toContain('ran on both');
});

test('an unrelated failure during the split stays an incident of its own', async () => {
  const onB = [
    ran(250, 'monitor', 'b', 'db', 'not running'),
    ran(251, 'stop', 'b', 'db'),
    ran(252, 'start', 'b', 'db'),
  ];
  expect(await firstCauses(split({ onB }))).toEqual([
    expect.stringContaining('lost contact'),
    expect.stringContaining('db'),
  ]);
});

test.each([
  ['the lost node stopped the resource', { onA: [ran(101, 'stop', 'a')] }],
  [
    'the lost node was fenced',
    { onB: ["101 pacemaker-fenced Operation 'reboot' targeting a by b for pacemaker-controld.7@b: OK (complete)"] },
  ],
  ['the start came before the loss', { startAt: 50 }],
  ['the start came after the return', { backAt: 350, startAt: 360 }],
])('the finding is not traced to the loss if %s', async (_, changes) => {
  const files = split(changes);
  expect(await firstCauses(files)).toHaveLength(2);
  expect(await summaryOf(...files)).not.toContain('split brain');
});

test.each([
  ['the lost node booted', { onA: ['300 kernel Linux version 5.14.0'] }, 'may have been a split brain'],
  ['the node had long been back', { backAt: 150 }, 'It ran on both nodes for at least 4 min 58 s.'],
])('the takeover is told apart from the finding if %s', async (_, changes, told) => {
  const files = split(changes);
  const summary = await summaryOf(...files);

  expect(await firstCauses(files)).toHaveLength(2);
  expect(summary).toContain(told);
  expect(summary).not.toContain('before the cluster noticed');
});

const idle = (time: number) => `${time} pacemaker-controld State transition S_TRANSITION_ENGINE -> S_IDLE`;
const planned = (time: number, action: string) => `${time} pacemaker-schedulerd Actions: ${action} ( b )`;

/** The log of a side that never sees the other again. */
const apart = (node: string, peer: string, before: string[], after: string[]) =>
  log(node, [idle(0), ...before, `100 pacemaker-controld Node ${peer} state is now lost`, ...after].join('\n'));

const tookOver = apart('b', 'a', [], [planned(101, 'Start web'), ran(102, 'start', 'b'), idle(200)]);

test('a split brain that has not healed is named, and is still wrong', async () => {
  const summary = await summaryOf(apart('a', 'b', [ran(1, 'start', 'a')], [idle(160)]), tookOver);

  expect(summary).toContain('This was a split brain: it ran on both nodes for at least 57 s.');
  expect(summary).toContain('Last seen active on both a and b: web.');
  expect(summary).toContain('Data that both sides wrote then may be damaged');
});

test('a split brain that one side has ended leaves only the warning about data', async () => {
  const summary = await summaryOf(apart('a', 'b', [ran(1, 'start', 'a')], [ran(130, 'stop', 'a')]), tookOver);

  expect(summary).toContain('This was a split brain: it ran on both nodes for at least 27 s.');
  expect(summary).toContain('may be damaged');
  expect(summary).not.toContain('Last seen active');
});

test('a log that ends before the takeover leaves a split brain possible', async () => {
  const summary = await summaryOf(apart('a', 'b', [ran(1, 'start', 'a')], []), tookOver);

  expect(summary).toContain('may have been a split brain');
  expect(summary).not.toMatch(/This was a split brain|may be damaged/);
});

test.each([
  ['stopped it in time', apart('a', 'b', [ran(1, 'start', 'a')], [ran(101, 'stop', 'a'), idle(160)])],
  ['had crashed', log('a', [idle(0), ran(1, 'start', 'a'), '150 kernel Linux version 5.14.0'].join('\n'))],
])('a takeover from a node that %s is no split brain', async (_, lost) => {
  expect(await summaryOf(lost, tookOver)).not.toContain('split brain');
});

const confirmed = apart(
  'b',
  'a',
  [],
  [
    "110 pacemaker-fenced Operation 'off' targeting a by a human for stonith_admin.7@b: OK (complete)",
    '110 pacemaker-schedulerd Actions: Move web ( a -> b )',
    ran(112, 'start', 'b'),
    idle(200),
  ],
);
const decided = (time: number) =>
  `${time} pacemaker-schedulerd Calculated transition 4, saving inputs in /var/lib/pacemaker/pengine/pe-input-4.bz2`;

test('a node that was declared down, and whose log goes on, has kept its resources', async () => {
  const summary = await summaryOf(apart('a', 'b', [ran(1, 'start', 'a')], [decided(150), idle(160)]), confirmed);

  expect(summary).toContain('It was not: its own log goes on');
  expect(summary).toContain('This was a split brain: it ran on both nodes for at least 47 s.');
  expect(summary).toContain('Switch a node off before');
  expect(summary).not.toMatch(/web was down|moved from|Check stonith-enabled/);
});

test.each([
  ['ends', []],
  ['goes on with a boot', ['140 kernel Linux version 5.14.0', decided(150), idle(160)]],
])('a node that was declared down is believed to be if its log %s', async (_, later) => {
  const summary = await summaryOf(apart('a', 'b', [ran(1, 'start', 'a')], later), confirmed);

  expect(summary).toContain('An administrator confirmed');
  expect(summary).not.toMatch(/It was not|split brain/);
});

test('a clone may start on both sides, but not be promoted on both', async () => {
  const onA = apart('a', 'b', [ran(1, 'start', 'a', 'db'), ran(2, 'promote', 'a', 'db')], [idle(160)]);
  const started = [planned(101, 'Start db:1'), ran(102, 'start', 'b', 'db')];

  expect(await summaryOf(onA, apart('b', 'a', [], [...started, idle(200)]))).not.toContain('split brain');
  expect(await summaryOf(onA, apart('b', 'a', [], [...started, ran(104, 'promote', 'b', 'db'), idle(200)]))).toContain(
    'db was promoted on b at 10:01:44, while a was out of contact. This was a split brain: it was promoted on both nodes',
  );
});

test('a clone that one partition promoted on two nodes may be promoted twice', async () => {
  const promoted = (node: string) => [ran(1, 'start', node, 'db'), ran(2, 'promote', node, 'db')];
  const again = [ran(102, 'demote', 'b', 'db'), ran(104, 'promote', 'b', 'db'), idle(200)];

  const summary = await summaryOf(apart('a', 'b', promoted('a'), [idle(160)]), apart('b', 'a', promoted('b'), again));

  expect(summary).not.toContain('split brain');
});

test('a second split brain within the hour is told too', async () => {
  const again = (node: string, peer: string) => [
    `900 pacemaker-controld Node ${peer} state is now lost`,
    `1200 pacemaker-controld Node ${peer} state is now member`,
    ran(1201, 'stop', node),
  ];
  const onB = [...again('b', 'a'), ran(902, 'start', 'b'), foundTwice(1201, 'web')];

  const summary = await summaryOf(...split({ onA: again('a', 'b'), onB }));

  expect(summary).toContain('before the cluster noticed at 10:06:41');
  expect(summary).toContain('before the cluster noticed at 10:20:01');
  expect(summary).toContain('may be damaged');
});

test('"Still wrong" refers to the findings of the review', async () => {
  const cib = `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
    <configuration>
      <crm_config>
        <cluster_property_set id="options"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set>
      </crm_config>
      <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
      <resources/>
      <constraints/>
    </configuration>
    <status>
      <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
      <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
    </status>
  </cib>`;

  const summary = await summaryOf(given('cib.xml', cib));
  expect(summary).toMatch(/See the configuration review below.*\nstonith-enabled is false/);
  expect(summary).not.toContain('no remaining problem');
});
