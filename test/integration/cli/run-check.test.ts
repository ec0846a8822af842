import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { main } from '../../../src/cli/main';

const root = mkdtempSync(join(tmpdir(), 'quorate-check-'));
afterAll(() => rmSync(root, { recursive: true }));

function saved(name: string, text: string): string {
  writeFileSync(join(root, name), text);
  return join(root, name);
}

async function check(name: string, text: string, ...args: string[]) {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const status = await main(['run', '--check', ...args, saved(name, text)]);
    const [stdout = '', stderr = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return { status, stdout, stderr, verdict: stderr.trim().split('\n').at(-1)?.replace(root, '') };
  } finally {
    vi.restoreAllMocks();
  }
}

const SITE = saved('site.yaml', 'machines: [{name: ash, address: 10.1.1.1}, {name: birch}]\ndisks: [{name: vdb}]');

const RUNBOOK = `# Move the address

The cluster has two nodes, ash (10.1.1.11) and birch (10.1.1.12).

~~~console
[root@ash ~]# pcs resource create vip IPaddr2 ip=10.1.1.50 cidr_netmask=24 --wait
[root@ash ~]# pcs resource move nothing
Error: resource 'nothing' does not exist
fault# {kind: power, machine: ash, action: off}
wait# 60
[root@birch ~]# pcs resource
~~~
`.replaceAll('~~~', '```');

test('a transcript is printed as in a terminal, up to its first failure', async () => {
  expect(
    await check('a.txt', 'node1# echo a >&2; echo b\nnode1# ! false\n\nnode2# false\nnode1# date\n'),
  ).toMatchObject({
    status: 1,
    stdout: '[root@node1 ~]# echo a >&2; echo b\na\nb\n[root@node1 ~]# ! false\n[root@node2 ~]# false\n',
    verdict: '/a.txt:4: exit status 1 on node2: false',
  });
});

test('commands format their output for a terminal, without colours', async () => {
  const { stdout } = await check('a.txt', 'node1# ls -d --color=auto /etc /usr');
  expect(stdout.split('\n')[1]).toBe('/etc  /usr');
});

test('Markdown runs on its own machines, with its faults and the errors that it shows', async () => {
  const { status, stdout, verdict } = await check('a.md', RUNBOOK);
  expect([status, verdict]).toEqual([0, '/a.md: 3 commands, no unexpected failure or danger']);
  expect(stdout).toMatch(/running on node 'ash'.*vip.*Started birch\n$/s);
});

test('a resource that never starts fails the check, although every command succeeds', async () => {
  const { status, verdict } = await check('a.md', RUNBOOK.replace('cidr_netmask=24 --wait', 'cidr_netmask=99'));
  expect([status, verdict]).toEqual([1, expect.stringMatching(/^\/a.md:6: .*vip/)]);
});

test.each([
  ['ash# mkfs.xfs /dev/vdb\nash,birch# mount /dev/vdb /mnt', 1, /:2: danger: .* is mounted on several machines/],
  ['ash# reboot\nash# true', 0, /2 commands/],
  ['ash# poweroff\nash# true', 1, /:2: ash is not running/],
  ['ash# dnf -y install targetcli\nash# targetcli <<END\nls\ncd /none\nls\nEND', 1, /:4: refused on ash: cd \/none/],
  ['[root@ash ~]# hostname -s\nash\n[root@cedar ~]# hostname', 1, /:3: there is no machine cedar/],
  ['', 2, /a.txt/],
])('on described machines, %j exits with %i', async (text, status, verdict) => {
  expect(await check('a.txt', text, '--world', SITE)).toMatchObject({
    status,
    verdict: expect.stringMatching(verdict),
  });
});

test("a guide for EL 8 gets that release's name for the cluster's repository", async () => {
  const { status, stderr } = await check('a.md', '[root@ash ~]# dnf --enablerepo=ha -y install pcs');
  expect([status, stderr]).toEqual([0, expect.stringContaining('repository ha is empty')]);
});

test('the active node is the one that has the service by then', async () => {
  const lines = [
    'The nodes are ash (10.1.1.11) and birch (10.1.1.12).',
    '~~~sh\npcs resource create job ocf:pacemaker:Dummy\npcs constraint location job avoids ash=50\n~~~',
    'On the active node:\n~~~sh\npcs node standby\n~~~',
    'On the standby node:\n~~~sh\nsync\n~~~',
  ];
  const { stdout } = await check('a.md', lines.join('\n'));
  expect(stdout).toContain('[root@birch ~]# pcs node standby\n[root@birch ~]# sync\n');
});

test.each([
  ['cat /etc/a', /:2: not played, which may cause the failure below: the edit of \/etc\/a.*\n.*:3: exit status 1/],
  ['ls /etc', /:2: no command failed, but this was not played: the edit of \/etc\/a/],
])('an edit without lines fails the check, and is named after %s', async (command, report) => {
  const { status, stderr } = await check('a.md', `~~~sh\nvi /etc/a\n${command}\n~~~`, '--world', SITE);
  expect([status, stderr]).toEqual([1, expect.stringMatching(report)]);
});

test.each([
  ['fails', 'exit status 0 on ash, but it must fail: date'],
  ['user=kim', 'user kim does not exist on ash'],
])('the word %s of a fence is enforced', async (word, message) => {
  const { status, verdict } = await check('a.md', `~~~sh ash ${word}\ndate\n~~~`);
  expect([status, verdict]).toEqual([1, `/a.md:2: ${message}`]);
});

test.each([
  ['loss: 20', true],
  ['delay: 700', true],
  ['cut: true', false],
])('a link with %s warns that its odds are not real: %s', async (how, warns) => {
  const { status, stderr } = await check('link.txt', `fault# {kind: link, from: node1, to: node2, ${how}}\n`);

  expect(status).toBe(0);
  expect(stderr.includes('but not how often')).toBe(warns);
});
