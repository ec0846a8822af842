import { beforeAll, expect, test } from 'vitest';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { readLab } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { grade } from './goals';
import { hintFor, LAST_HINT_STEP } from './hints';
import { scoreOf } from './score';

const text = '{ko: 가, en: a}';
const labWith = (check: string, rest = '', format = 14) =>
  readLab('tiny', {
    'lab.yaml': `id: tiny\nformat: ${format}\ntitle: ${text}\nworld: ready\nmachines: [node1]\ngoals:\n  - {id: g, text: ${text}, settling: '!idle', checks: [${check}]}\n${rest}`,
    'ko.md': '가',
    'en.md': 'a',
    'solution.sh': 'node1# true\n',
  });

const mayRun = (resource: string, node: string) => `{mayRun: {resource: ${resource}, on: ${node}}}`;

async function typed(world: World, command: string, machine = 'node1'): Promise<World> {
  const sandbox = new Sandbox(world);
  const { status, stderr } = await sandbox.type({ machine, command });
  expect(status, stderr).toBe(0);
  await sandbox.wait(20_000);
  return sandbox.world;
}

let cluster: World;

beforeAll(async () => {
  const ready = await typed(await startWorld('ready', 1), 'dnf install -y fence-agents-virsh', 'node2');
  cluster = await typed(
    ready,
    `set -e; dnf install -y fence-agents-virsh httpd; echo shop > /var/www/html/index.html; systemctl start httpd
    pcs host auth -u hacluster -p centos node1.example.com node2.example.com
    pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120
    pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node1.example.com:node1;node2.example.com:node2'
    pcs resource create mine IPaddr2 ip=192.168.90.200 op monitor interval=1min
    pcs constraint location mine prefers node2.example.com=50
    for id in a b c; do pcs resource create $id ocf:pacemaker:Dummy; done; pcs resource group add ab a b`,
  );
}, 120_000);

const holds = (condition: string) => `{holds: "${condition}", otherwise: ${text}}`;
const page = (shows: string) => `{servedAt: {address: 'http://node1.example.com/', from: node3, shows: ${shows}}}`;
const openHttp = 'firewall-cmd --add-service=http';

test.each([
  ['{fenceable: all}', 'true', ''],
  [
    '{fenceable: node1}',
    'pcs stonith update kvm pcmk_delay_base=5m',
    "Fencing node1 doesn't finish within the time limit.",
  ],
  ['{fenceable: all}', 'pcs stonith update kvm pcmk_host_map=node1.example.com:node1', "node2 can't be fenced."],
  [
    '{fenceable: node2}',
    'pcs stonith update kvm pcmk_host_map=node2.example.com:node3',
    'Fencing node2 powers off node3.',
  ],
  [
    '{fenceable: node2}',
    'pcs stonith update kvm pcmk_reboot_action=on',
    'node2 is reported as fenced while it is still running.',
  ],
  ['{fenceable: {node: node1, notBefore: 5}}', 'true', 'node1 is fenced in less than 5 s.'],
  ['{fenceable: {node: node1, notBefore: 5}}', 'pcs stonith update kvm delay=5', ''],
  [
    '{fenceable: {node: node1, within: 3}}',
    'pcs stonith update kvm pcmk_delay_base=5s',
    'Fencing node1 takes more than 3 s.',
  ],
  ['{running: {resource: IPaddr2 ip=192.168.90.200, on: node2}}', 'true', ''],
  ['{running: {resource: IPaddr2, on: node1}}', 'true', 'mine runs on node2, not on node1.'],
  ['{running: IPaddr2 ip=192.168.90.201}', 'true', 'No IPaddr2 resource has ip=192.168.90.201.'],
  ['{running: ab}', 'pcs resource disable b', 'b is not running.'],
  [page('shop'), 'true', "node3 can't connect to http://node1.example.com/."],
  [page('shop'), openHttp, ''],
  [page('bank'), openHttp, 'http://node1.example.com/ serves something other than what is expected.'],
  [mayRun('ab', 'node1'), 'pcs constraint colocation add ab with mine', ''],
  [mayRun('ab', 'node1'), 'pcs constraint location ab avoids node2.example.com', ''],
  [mayRun('ab', 'node1'), 'pcs constraint location ab avoids node1.example.com', "The cluster can't move a to node1."],
  [mayRun('ab', 'node1'), 'pcs constraint location b avoids node1.example.com=5', "The cluster can't move b to node1."],
  [mayRun('mine', 'node1'), 'pcs node standby node1.example.com', "The cluster can't move mine to node1."],
  [mayRun('mine', 'node1'), 'pcs resource unmanage mine', "The cluster can't move mine to node1."],
  [holds("'192.168.90.110/24' in machines.node1.cidrs.eth1"), 'true', ''],
  ['{startsBefore: [a, b]}', 'true', ''],
  ['{startsBefore: [b, a]}', 'true', 'Nothing makes b start before a.'],
  ['{startsBefore: [a, IPaddr2]}', 'pcs constraint order set ab c mine', ''],
  ['{startsBefore: [c, mine]}', 'pcs constraint order c then mine kind=Optional', 'Nothing makes c start before mine.'],
  [holds("seconds(resource('IPaddr2').operations.filter(o, o.name == 'monitor')[0].interval) == 60"), 'true', ''],
  [holds("seconds(property('stonith-timeout')) == seconds('PT2M')"), 'pcs property set stonith-timeout=120s', ''],
  [holds("machines[runs('mine')].units['NetworkManager'].active && !machines.node1.units.sbd.active"), 'true', ''],
  [
    `{each: [node1, node2], holds: machines.$node.units.httpd.active, otherwise: {ko: 가, en: Not on $node.}}`,
    'true',
    'Not on node2.',
  ],
])('%s after %s', async (check, command, reason) => {
  const [verdict] = await grade(labWith(check), await typed(cluster, command));
  expect([verdict?.verdict === 'met', verdict?.reason.en]).toEqual([reason === '', reason]);
});

test.each([
  ['within: 59', 'Fencing node1 takes more than 59 s.'],
  ['notBefore: 11', 'node1 is fenced in less than 11 s.'],
  ['notBefore: 10, within: 60', ''],
])('"%s" must hold for every random delay', async (limits, reason) => {
  const world = await typed(cluster, 'pcs stonith update kvm pcmk_delay_base=10 pcmk_delay_max=60');
  const [goal] = await grade(labWith(`{fenceable: {node: node1, ${limits}}}`, 'tolerated: all'), world);

  expect(goal?.reason.en).toBe(
    reason && `${reason} The limit must hold for both the shortest and the longest random delay.`,
  );
});

test.each([1, 10, 14])("a replaced curl doesn't fool servedAt in a lab of format %i", async (format) => {
  const replace = "echo 'echo bank' > /usr/local/bin/curl; chmod +x /usr/local/bin/curl";
  const world = await typed(await typed(cluster, openHttp), replace, 'node3');
  const verdict = async (shows: string) =>
    (await grade(labWith(page(shows), 'tolerated: all', format), world))[0]?.verdict;
  expect([await verdict('bank'), await verdict('shop')]).toEqual(['unmet', 'met']);
});

test('an exam that counts breaks the node that runs the resource, and decides points and passing', async () => {
  const lab = labWith(
    '{running: IPaddr2}',
    `tolerated: all
exam:
  - {id: power, title: ${text}, weight: 2, do: [{powerOff: runs(IPaddr2)}], expect: [{within: 15, text: ${text}, probe: {machine: node3, run: ping -c 1 192.168.90.200}}]}
  - {id: stress, title: ${text}, weight: 1, expect: [{text: ${text}, survives: [move]}]}`,
  );
  const trials = lab.exam.map(({ id, weight }) => ({ id, weight: weight ?? 0 }));
  const score = async (world: World) => scoreOf(lab.goals, await grade(lab, world), trials, await runExam(lab, world));
  expect(await score(cluster)).toEqual({ points: 4, of: 4, passed: true });
  expect(scoreOf(lab.goals, await grade(lab, cluster), trials)).toEqual({ points: 1, of: 4, passed: false });
  const pinned = await typed(cluster, 'pcs constraint location mine avoids node1.example.com');
  expect(await score(pinned)).toMatchObject({ passed: false });
  expect((await runExam(lab, pinned)).faults[0]?.verdict).toBe('failed');
});

const guess = `hints: [{goal: g, nudge: ${text}, diagnosis: {ko: 가, en: Old failures.}, command: {machine: node1, type: pcs resource cleanup}}]`;

test("the diagnosis replaces a hint's wrong guess", async () => {
  const world = await typed(cluster, 'pcs resource update mine nic=eht1');
  const lab = labWith('{running: IPaddr2}', guess);
  expect((await hintFor(lab, world, null, 1))?.text.en).toContain("nic=eht1 doesn't exist");
  expect((await hintFor(lab, world, null, LAST_HINT_STEP))?.type?.text).toContain('nic=eth1');
});

test('the diagnosis removes a ban from a node that the lab wants to take over', async () => {
  const world = await typed(
    cluster,
    "pcs constraint location mine rule constraint-id=pinned score=-INFINITY '#uname' ne node2.example.com",
  );
  const hint = await hintFor(labWith(mayRun('mine', 'node1')), world, null, LAST_HINT_STEP);
  expect(hint?.type?.text).toBe('pcs constraint remove pinned');
});

test.each([
  ['pacemaker', "meta('a', 'priority')", 'pcs resource meta a priority=VALUE'],
  ['root', "file('node1', '/b')", 'printf VALUE > /b'],
] as const)('a hint follows a change to `%s` alone that changes no verdict', async (part, expression, change) => {
  const command = `{machine: node1, type: "echo fact(${expression}) > /a"}`;
  const lab = labWith(
    holds("file('node1', '/a') != ''"),
    `hints: [{goal: g, nudge: ${text}, diagnosis: ${text}, command: ${command}}]`,
  );
  for (const value of ['1', '2']) {
    const changed = await typed(cluster, change.replace('VALUE', value));
    // A command changes several parts, and one would hide that another is overlooked.
    const machines = Object.entries(cluster.machines).map(([name, machine]) => [
      name,
      { ...machine, [part]: changed.machines[name]?.[part] },
    ]);
    const world = { ...cluster, machines: Object.fromEntries(machines) };
    expect((await hintFor(lab, world, 'g', LAST_HINT_STEP))?.type?.text).toBe(`echo ${value} > /a`);
  }
});

test('a hint whose command changes nothing says so, and offers none', async () => {
  const lab = labWith(holds("file('node1', '/a') != ''"), guess);
  expect((await hintFor(lab, cluster, null, 1))?.text.en).toMatch(/changes nothing here: Old failures/);
  expect((await hintFor(lab, cluster, null, LAST_HINT_STEP))?.type).toBeNull();
});

test("a hint's command uses the student's id", async () => {
  const hint = `hints: [{goal: g, nudge: ${text}, diagnosis: ${text}, command: {machine: node1, type: pcs resource update resource(IPaddr2) ip=192.168.90.201}}]`;
  const lab = labWith('{running: IPaddr2 ip=192.168.90.201}', hint);
  expect((await hintFor(lab, cluster, null, LAST_HINT_STEP))?.type?.text).toBe(
    'pcs resource update mine ip=192.168.90.201',
  );
});

test("a hint's command is typed on the node that runs a resource, with the student's names in it", async () => {
  const command = `{machine: runs(IPaddr2), type: "echo fact(resources('IPaddr2').filter(r, size(r.machines) > 0)[0].id) 'fact(none)' > /a"}`;
  const lab = labWith(
    `{holds: "file('node2', '/a') != ''", otherwise: ${text}}`,
    `hints: [{goal: g, nudge: ${text}, diagnosis: ${text}, command: ${command}}]`,
  );
  const hint = await hintFor(lab, cluster, 'g', LAST_HINT_STEP);
  expect(hint?.type).toEqual({ machine: 'node2', text: "echo mine 'fact(none)' > /a" });
});

test.each([
  ['firewall-cmd --add-service=mysql', 'unmet'],
  ['firewall-cmd --permanent --add-service=mysql', 'unmet'],
  ['firewall-cmd --permanent --add-port=3306/tcp; firewall-cmd --reload', 'met'],
  ['firewall-cmd --permanent --zone=trusted --add-source=192.168.90.0/24; firewall-cmd --reload', 'met'],
  ['systemctl stop firewalld', 'unmet'],
  ['systemctl disable --now firewalld', 'met'],
])('allows() after %s is %s', async (command, verdict) => {
  const lab = labWith(`{holds: "allows('node3', '192.168.90.110', 3306)", otherwise: ${text}}`, 'unaided: true');
  expect(await grade(lab, await typed(cluster, command, 'node3'))).toMatchObject([{ verdict }]);
});
