import { expect, test } from 'vitest';
import { everydayIf } from '../../../kernel/test-runs';
import { expandRanges, parseScript } from '../../../simulation/scripts/script';
import { problemsOf, readLab } from '../../format/read-lab';
import { labRevision } from '../../format/revision';
import { play } from '../../prover/play';
import { startWorld } from '../../worlds/worlds';
import { runExam } from '../exam';
import { grade } from '../goals';

const SLOW = everydayIf(false);
const PAIR = 'after-practice-pair';
const LASTS = '{keepsGoals: all, under: [restart]}';

const filesOf = (promise: string, goal = 'succeeds: node1# true') => ({
  'lab.yaml': `id: tiny
title: T
world: ready
machines: [node1]
tolerated: all
goals: [{id: g, text: G, ${goal}}]
promises: [${promise}]`,
  'en.md': 'a',
  'solution.sh': 'node1# true\n',
});

async function attempt(start: string, script: string, promise: string, goal?: string) {
  const lab = readLab(null, filesOf(promise, goal));
  const states = await play(lab, await startWorld(start, 1), expandRanges(parseScript(script)));
  return { lab, world: states.at(-1)! };
}

async function judged(...args: Parameters<typeof attempt>) {
  const { lab, world } = await attempt(...args);
  return (await runExam(lab, world)).faults[0]!;
}

test.each([
  ['{under: [kill]}', "doesn't say what must hold"],
  ['{served: web}', 'under'],
  ['{fencedBy: kvm, under: [restart]}', 'never test fencedBy'],
  ['{succeeds: ls, under: [kill]}', 'no prompt'],
  ['{keepsGoals: [other], under: [kill]}', 'other'],
])('the promise %s is a mistake', (promise, text) => {
  expect(problemsOf(filesOf(promise)).map(({ message }) => message.en)).toEqual([expect.stringContaining(text)]);
});

test('promises belong to the revision, and their titles do not', () => {
  const revision = (fields: string) => labRevision(filesOf(`{served: web, ${fields}}`));
  expect(revision('under: [kill], title: A')).toBe(revision('under: [kill]'));
  expect(revision('under: [split]')).not.toBe(revision('under: [kill]'));
});

test('a goal that does not outlast a restart is named with its command', async () => {
  const marking = (path: string) =>
    judged('ready', `node1-2# touch ${path}`, LASTS, `succeeds: node1-2# test -e ${path}`);
  expect((await marking('/etc/mark')).verdict).toBe('passed');
  expect((await marking('/run/mark')).detail.en).toBe(
    'On node1, “test -e /run/mark” fails (exit status 1). This goal is no longer met: “G” This happened in the test “all machines restart”.',
  );
});

test.each([
  ['true', /^Closed\. 192.168.90.120 can't connect/],
  ['firewall-cmd --add-port=81/tcp', /^Closed\. After a reboot/],
  [
    'firewall-cmd --add-port=81/tcp; echo /dev/sdx /mnt xfs defaults 0 0 >> /etc/fstab',
    /^After a reboot.* can't be reached/,
  ],
  ['firewall-cmd --add-port=81/tcp; firewall-cmd --runtime-to-permanent', /^$/],
])('admits tries the firewall after %s', async (command, reason) => {
  const check = 'checks: [{admits: {machine: node1, from: 192.168.90.120, port: 81}, otherwise: Closed.}]';
  const { lab, world } = await attempt('ready', `node1# ${command}`, LASTS, check);
  expect((await grade(lab, world))[0]?.reason.en).toMatch(reason);
});

test.each([
  ['192.168.90.120', 'node1# iptables -I INPUT -p tcp --dport 22 -j DROP', 'unmet'],
  ['192.168.90.120', 'node1# iptables -I OUTPUT -p tcp --sport 22 -j DROP', 'unmet'],
  ['192.168.90.120', 'node2# iptables -I OUTPUT -p tcp --dport 22 -j DROP', 'unmet'],
  ['192.168.90.77', 'node1# iptables -I INPUT -s 192.168.90.77 -j DROP', 'unmet'],
  ['192.168.90.77', 'node1# iptables -I INPUT -s 192.168.90.120 -j DROP', 'met'],
  ['203.0.113.5', 'node1# true', 'met'],
])('admits connects from %s after %s', async (from, script, verdict) => {
  const { lab, world } = await attempt(
    'ready',
    script,
    LASTS,
    `checks: [{admits: {machine: node1, from: ${from}, port: 22}}]`,
  );
  expect((await grade(lab, world))[0]?.verdict).toBe(verdict);
});

test('a cancelled test can be run again, and tries each node in each role', SLOW, async () => {
  const { lab, world } = await attempt(PAIR, '', '{served: web, fencedBy: fence_virsh, under: [power-off]}');
  await expect(runExam(lab, world, () => Promise.reject(new Error('cancelled')))).rejects.toThrow('cancelled');

  expect((await runExam(lab, world)).faults[0]?.tried?.map(({ en }) => en)).toEqual(
    expect.arrayContaining([
      'node2 loses power',
      'node1 loses power → the fault is repaired → node2 loses power',
      'all machines restart → web is moved to node2 → node2 loses power',
    ]),
  );
});

test("a command that looks for a fault's traces need not succeed after a move", SLOW, async () => {
  const promise = "{served: web, succeeds: 'runs(vip)# crm_mon -1 | grep standby', under: [standby]}";
  expect((await judged(PAIR, '', promise)).verdict).toBe('passed');
});

for (const [promise, script, seen] of [
  ['{served: nothing, under: [kill]}', '', 'no enabled service nothing'],
  ['{served: web, under: [storage-path]}', '', 'nothing on which to try the fault'],
  ['{served: web, under: [freeze], within: 1}', '', 'more than 1 s'],
  ['{keepsWrites: web, under: [kill]}', '', 'could not be judged'],
  ['{staysUp: [node2], under: [split]}', '', 'node2 was fenced'],
  ['{fencedBy: fence_kdump, under: [freeze]}', '', 'not by fence_kdump'],
  ['{oneHolder: web, under: [split]}', 'node1# pcs property set stonith-enabled=false', 'several nodes'],
  ['{keepsQuorum: true, under: [split]}', 'node1# pcs property set stonith-enabled=false', 'Several partitions'],
  ['{served: web, under: [reboot]}', 'node1# pcs cluster enable', "node2 doesn't rejoin"],
  ['{served: web, under: [standby]}', 'node1# pcs resource ban web node2', 'node1 goes into standby'],
  [
    '{served: web, under: [standby]}',
    'node1# pcs resource ban web node2\nnode1-2# ln -s /usr/bin/true /usr/local/bin/crm_standby',
    'goes into standby',
  ],
  [
    "{served: web, succeeds: 'runs(vip)# test -L /etc/mark', under: [standby]}",
    `node1# pcs resource create mark symlink link=/etc/mark target=/etc/hosts
node1# for id in web mark; do pcs constraint location $id prefers node1; done`,
    'web is moved to node2”.',
  ],
] as const)
  test(`${promise} is broken: ${seen}`, SLOW, async () => {
    const { verdict, detail } = await judged(PAIR, script, promise);
    expect([verdict, detail.en]).toEqual(['failed', expect.stringContaining(seen)]);
  });
