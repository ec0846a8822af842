import { beforeAll, describe, expect, test } from 'vitest';
import { type CauseKind, diagnose, type Symptom } from '../../../../src/analysis/diagnosis/index';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import type { World } from '../../../../src/world/world';
import { played } from './testing';

const MAP = 'node1.example.com:node1;node2.example.com:node2';
const ssh = 'sshpass -p centos ssh -o StrictHostKeyChecking=no';

let sound: World;

beforeAll(async () => {
  sound = await played(
    await startWorld('san', 1),
    ...['node1', 'node2'].map(
      (node) =>
        `${node}# dnf install -y fence-agents-virsh; sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf`,
    ),
    'node1# pcs host auth -u hacluster -p centos node1.example.com node2.example.com',
    'node1# pcs cluster setup duo node1.example.com node2.example.com --enable --start --wait=120',
    `node1# pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=${MAP}'`,
    'node1# vgcreate --setautoactivation n data /dev/sdc && lvcreate -L 500M -n files data && mkfs.xfs /dev/data/files',
    'node1# pcs resource create vg LVM-activate vgname=data vg_access_mode=system_id --group store',
    'node1# pcs resource create fs Filesystem device=/dev/data/files directory=/srv fstype=xfs --group store',
    'node1# pcs resource create vip IPaddr2 ip=192.168.90.200',
  );
}, 120_000);

const fencing: Symptom = { kind: 'fencing', node: 'node2' };
const store: Symptom = { kind: 'resource', resource: 'store' };
const vip: Symptom = { kind: 'resource', resource: 'vip' };
const kvm = (options: string) => `node1# pcs stonith update kvm ${options} --force`;
const noFencing = 'node1# pcs property set stonith-enabled=false';

test('a sound cluster has no causes', async () => {
  const symptoms: Symptom[] = [
    fencing,
    store,
    { ...store, node: 'node1' },
    { ...store, node: 'node2' },
    { kind: 'cluster' },
  ];
  for (const symptom of symptoms) expect(await diagnose(sound, symptom)).toEqual([]);
});

test('a cause that stops several resources is told once for each machine', async () => {
  const causes = await diagnose(await played(sound, 'node1# pcs node standby --all --wait'), { kind: 'cluster' });
  expect(causes.map(({ kind, machine }) => `${kind} ${machine}`)).toEqual(['standby node1', 'standby node2']);
});

type Case = [kind: CauseKind, says: string, symptom: Symptom, ...mistakes: string[]];

describe('a cause with a fix is gone after the fix', () => {
  test.each<Case>([
    ['fencing-disabled', 'stonith-enabled', fencing, noFencing],
    ['no-such-address', 'The closest match is 192.168.122.1', fencing, kvm('ip=192.168.112.1')],
    ['device-login', 'has no account rot', fencing, kvm('username=rot')],
    ['node-not-covered', 'NODE:PLUG', fencing, kvm('pcmk_host_map=node2:node2.example.com')],
    ['unknown-plug', 'to vm2', fencing, kvm('pcmk_host_map=node2.example.com:vm2')],
    ['wrong-machine', 'to node3', fencing, kvm('pcmk_host_map=node2.example.com:node3')],
    [
      'no-device',
      'The closest match is /dev/data/files',
      store,
      'node1# pcs resource update fs device=/dev/data/filez',
    ],
    ['wrong-fstype', 'holds xfs', store, 'node1# pcs resource update fs fstype=ext4'],
    ['no-volume-group', 'The closest match is data', store, 'node1# pcs resource update vg vgname=date'],
    [
      'fail-count',
      'on-fail=stop',
      vip,
      'node1# pcs resource update vip op monitor interval=5s on-fail=stop --wait',
      ...['node1', 'node2'].map((node) => `${node}# ip addr del 192.168.90.200/24 dev eth1; sleep 10`),
    ],
    ['bad-parameter', 'The closest match is eth1', vip, 'node1# pcs resource update vip nic=eht1'],
    [
      'unknown-parameter',
      'no parameter ipp',
      vip,
      noFencing,
      'node1# pcs resource update vip ip= ipp=192.168.90.200 --force',
    ],
    ['disabled', 'target-role', store, 'node1# pcs resource disable store'],
    ['banned', 'cli-ban-vip', { ...vip, node: 'node2' }, 'node1# pcs resource ban vip node2.example.com'],
    ['standby', 'node2', { ...vip, node: 'node2' }, 'node1# pcs node standby node2.example.com'],
    ['cluster-stopped', 'node2', { kind: 'membership', node: 'node2' }, 'node2# pcs cluster stop --force'],
    [
      'fail-count',
      'cleaned up',
      store,
      'node1# pcs resource disable store --wait',
      `node1# for n in 1 2; do ${ssh} node$n 'rmdir /srv; touch /srv'; done; pcs resource enable store; sleep 30`,
      `node1# for n in 1 2; do ${ssh} node$n rm /srv; done`,
    ],
    [
      'port-closed',
      '5405/udp',
      { kind: 'membership', node: 'node2' },
      noFencing,
      'node1# firewall-cmd --remove-service=high-availability',
      'node2# pcs cluster stop --force; firewall-cmd --remove-service=high-availability; pcs cluster start',
    ],
  ])('%s: %s', async (kind, says, symptom, ...mistakes) => {
    const broken = await played(sound, ...mistakes);
    const [cause] = await diagnose(broken, symptom);
    expect(cause).toMatchObject({ kind, text: { en: expect.stringContaining(says) } });
    expect(await diagnose(await played(broken, `${cause?.fix?.machine}# ${cause?.fix?.text}`), symptom)).toEqual([]);
  });
});

describe('no fix is offered where it would take a secret or a guess', () => {
  test.each<Case>([
    ['device-login', 'not that of root on host', fencing, 'host# echo root:secret | chpasswd'],
    ['device-unavailable', 'other than node2', fencing, 'node1# pcs constraint location kvm avoids node1.example.com'],
    ['agent-missing', 'fence_virsh', fencing, 'node1# dnf remove -y fence-agents-virsh'],
    ['bad-parameter', '192.168.90.', vip, 'node1# pcs resource update vip ip=10.1.1.1'],
    [
      'unresolved',
      'The closest match is node3.example.com',
      { kind: 'connection', from: 'node1', host: 'node3.exmple.com' },
    ],
    ['not-listening', '80/tcp', { kind: 'connection', from: 'node1', host: 'node1.example.com', port: 80 }],
  ])('%s: %s', async (kind, says, symptom, ...mistakes) => {
    const [cause] = await diagnose(await played(sound, ...mistakes), symptom);
    expect(cause).toMatchObject({ kind, text: { en: expect.stringContaining(says) } });
    expect(cause?.fix).toBeUndefined();
  });
});
