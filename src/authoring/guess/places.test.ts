import { describe, expect, it } from 'vitest';
import { readGuide } from './guide';

const block = (...lines: string[]) => ['', '```bash', ...lines, '```', ''].join('\n');

const HOSTS = 'oak (10.1.0.5), elm (10.1.0.6), the storage server san (10.1.0.7) and the client pc1 (10.1.0.8).';
const OPENING = `# Lab\n${HOSTS}${block('pcs cluster setup c oak elm')}\n## Next\n\n`;

const stepsIn = async (text: string) => (await readGuide(OPENING + text)).steps.slice(1);
const placesIn = async (text: string) => (await stepsIn(text)).map(({ machines }) => machines.join()).join(' ');

describe('a direction', () => {
  it.each([
    ['--- all two nodes ---', 'oak,elm'],
    ['In elm terminal', 'elm'],
    ["Run Command on 'elm'", 'elm'],
    ['Node 2:', 'elm'],
    ['Now the second node:', 'elm'],
    ['**Both nodes.** Flush the caches.', 'oak,elm'],
    ['Flush the caches (both VMs)', 'oak,elm'],
    ['Do this everywhere.', 'oak,elm'],
    ['On each of the web servers:', 'oak,elm'],
    ['On the cluster nodes', 'oak,elm'],
    ['On elm, check that both nodes answer.', 'elm'],
    ['Type this on elm, not on oak.', 'elm'],
    ['On elm, copy the key from oak.', 'elm'],
    ['Switch to elm and flush.', 'elm'],
    ['On one of the two nodes:', 'oak'],
    ['On every other node:', 'elm'],
    ['From the NFS client, look again.', 'pc1'],
    ['Client side:', 'pc1'],
    ['Step 3 - storage server', 'san'],
    ['oak + elm', 'oak,elm'],
    ['공통 작업', 'oak,elm'],
    ['[양쪽 노드]', 'oak,elm'],
    ['전 노드 공통', 'oak,elm'],
    ['두 대 모두 실행합니다.', 'oak,elm'],
    ['2호기에서 실행', 'elm'],
    ['노드2 설정', 'elm'],
    ['elm에서 확인한 뒤 1번 노드를 복귀시킵니다.', 'elm'],
    ['elm에서 입력합니다. oak에서는 실행하지 마세요.', 'elm'],
    ['elm에도 패키지를 설치합니다.', 'elm'],
    ['두 노드 중 한 곳에서만 실행합니다.', 'oak'],
    ['클라이언트 PC에서 서비스가 elm에서 실행되는지 봅니다.', 'pc1'],
  ])('%j means %s as a sentence, a heading and a comment', async (words, machines) => {
    for (const text of [words + block('sync'), `### ${words}${block('sync')}`, block(`# ${words}`, 'sync')])
      expect(await placesIn(text), text).toBe(machines);
  });

  it.each([
    [`## On elm\n### Flush${block('sync')}## Later${block('sync')}`, 'elm oak'],
    [`## 2번 노드에서 확인\n두 노드가 보이면 1번 노드를 복귀시킵니다.${block('sync')}`, 'elm'],
    [block('[elm]', 'sync', '[san]', 'sync'), 'elm san'],
    [`On san:${block('san# sync')}Then:${block('oak# date')}Do the same on elm.`, 'san oak,elm'],
    [`${block('pcs node standby oak')}On the active node:${block('sync')}`, 'oak elm'],
    [`${block('pcs node standby oak')}On the standby node:${block('sync')}`, 'oak oak'],
    [`On the active node:${block('pcs cluster stop', 'pcs cluster start')}`, 'oak oak'],
    [`대기 노드에서 확인합니다.${block('sync')}`, 'elm'],
    [`Soon both nodes agree:${block('elm# crm_mon -1')}`, 'elm'],
    [`Our pair (oak, elm) is up.${block('oak# sync')}Then:${block('oak# date')}`, 'oak oak'],
    [`## san.lab.test (10.1.0.7)${block('sync')}`, 'san'],
    [`Flush (likewise on elm):${block('sync')}Then:${block('date')}`, 'oak,elm oak'],
    [`${block('oak# date')}Do the same on elm:${block('elm# sync')}`, 'oak elm'],
    [`${block('oak# date')}elm에서도 같은 내용이 보이는지 확인합니다.${block('elm# sync')}`, 'oak elm'],
  ])('reaches as far as a reader takes it: %j', async (text, machines) => {
    expect(await placesIn(text)).toBe(machines);
  });
});

describe('a further machine', () => {
  it.each([
    '2. 설치 (elm에서도 똑같이 실행)',
    '2. 설치 (elm도 동일)',
    '2) 방화벽 - 2번 노드에서도 수행',
    '아래 명령은 나머지 노드에서도 실행합니다.',
    '## Flush (repeat for elm)',
    'Flush the caches (elm too).',
    'Run the following on elm as well.',
    'On oak, and then also on elm:',
    'Flush the caches. elm needs the same.',
  ])('is added to the next block by %j', async (words) => {
    expect(await placesIn(`${block('oak# date')}${words}${block('oak# sync')}`)).toBe('oak oak,elm');
  });

  it.each([
    'Run this on elm too.',
    'Same for elm.',
    '(elm도 동일)',
    '※ elm에도 적용합니다.',
    'That flushes. Repeat on elm.',
  ])('is added to the last block by %j', async (words) => {
    const next = `\n\n## Later${block('oak# date')}`;
    for (const text of [block('oak# sync') + words, block('oak# sync', `# ${words}`)])
      expect(await placesIn(text + next), text).toBe('oak,elm oak');
  });
});

it("gives targetcli the lines that lack its shell's prompt", async () => {
  const input = ['/iscsi create iqn.a:b', 'cd /iscsi/iqn.a:b/tpg1', 'set attribute authentication=1', 'exit'];
  expect(await stepsIn(block(...input, 'ls /etc'))).toMatchObject([
    { command: 'targetcli', input },
    { command: 'ls /etc' },
  ]);
});

it.each([
  [block('pcs node standby elm', 'dnf -y update', 'reboot'), 'oak elm elm'],
  [`Upgrade all nodes.${block('ssh oak reboot', 'ssh elm reboot')}`, 'elm oak'],
  [`On both nodes:${block('lsblk')}Format it:${block('mkfs.xfs /dev/sdb')}`, 'oak,elm oak'],
  [`Both nodes see the disk.${block('pvcreate /dev/sdb')}`, 'oak'],
  [`On oak:${block('sync')}Install Apache:${block('dnf install httpd')}`, 'oak oak,elm'],
  [`Log in to the iSCSI target:${block('iscsiadm -m node -l')}`, 'oak,elm'],
  [`On oak only:${block('dnf install httpd')}`, 'oak'],
  [block('mkdir /data', 'mount /dev/sdb /data', 'mkdir /data/a', 'umount /data'), 'oak,elm oak oak oak'],
  [block('drbdadm up r0', 'drbdadm primary --force r0', 'mkfs.xfs /dev/drbd0'), 'oak,elm oak oak'],
  [block('systemctl stop corosync', 'pcs status'), 'oak elm'],
  [`${block('targetcli ls')}Open its port:${block('firewall-cmd --add-port=3260/tcp')}`, 'san san'],
])('what a command changes decides where the text does not: %j', async (text, machines) => {
  expect(await placesIn(text)).toBe(machines);
});

it.each([
  ['Type:\n\n    vgcreate vg /dev/sdb\n', ['vgcreate vg /dev/sdb']],
  ['Type:\n$ pcs status\n', ['pcs status']],
  ['Bring it back with `pcs node unstandby oak`.', ['pcs node unstandby oak']],
  ['`pcs node unstandby oak` 명령으로 복귀시킵니다.', ['pcs node unstandby oak']],
  ['Then run `systemctl daemon-reload` and `exportfs -r`.', ['systemctl daemon-reload', 'exportfs -r']],
  ['If this is a test, run `pcs property set stonith-enabled=false`.', []],
  [
    block('lsblk', 'NAME   SIZE', 'vdb    1G', 'cat /a', 'hello', 'sync', 'pcss status'),
    ['lsblk', 'cat /a', 'sync', 'pcss status'],
  ],
  [block('pcs status', 'sytemctl start a'), ['pcs status', 'sytemctl start a']],
  [block('ip link set eth0 up', 'tuch a'), ['ip link set eth0 up', 'tuch a']],
  [block('# install web server', 'dnf install httpd'), ['dnf install httpd']],
  ['You can stop it with `pcs cluster stop oak`.', []],
  [`- CentOS7${block('yum install a', 'sync')}- CentOS8${block('dnf install b')}`, ['dnf install b']],
  [block('# RHEL 8', 'dnf install a', '# RHEL 9', 'dnf install b', '# Then', 'sync'), ['dnf install b', 'sync']],
  [`${block('sudo -u kim vi /etc/a')}Add:${block('host all all')}`, ['vi /etc/a']],
  [`Create /usr/local/bin/a.sh:${block('#!/bin/sh', 'reboot')}`, ['vi /usr/local/bin/a.sh']],
  [block('# /etc/a.conf (all nodes)', 'level = 1'), ['vi /etc/a.conf']],
])('the commands of %j are %j', async (text, commands) => {
  const steps = (await stepsIn(text)).filter(({ opensEditor }) => !opensEditor);
  expect(steps.map(({ command }) => command)).toEqual(commands);
});

it('a failure that a sentence announces excuses the test, and not the steps before it', async () => {
  const steps = await stepsIn(`Others are refused.${block('firewall-cmd --reload', 'curl elm')}`);
  expect(steps.map(({ mayFail }) => mayFail)).toEqual([false, true]);
});

it.each([
  [`On the active node:${block('pcs node standby', 'reboot', 'pcs node unstandby')}`, 'active standby standby'],
  [`On the active node:${block('pcs cluster stop')}Bring it back:${block('pcs cluster start')}`, 'active standby'],
  [block('pcs cluster stop', 'pcs status', 'pcs cluster start', 'sync'), 'active active standby -'],
  [`On elm:${block('pcs cluster stop', 'pcs cluster start')}`, '- -'],
])('the roles in %j are %s', async (text, roles) => {
  expect((await stepsIn(text)).map(({ role }) => role?.name ?? '-').join(' ')).toBe(roles);
});
