import { expect, test } from 'vitest';
import { play } from '../../cases/quorate';
import { hypervisors, onBoth } from './hypervisors';

/** A command that must succeed, or one with what it must print. */
type Step = string | readonly [line: string, output: RegExp];

const START = [
  ...hypervisors('11G'),
  `node1# mkdir -p .ssh && ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519 && sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node2`,
];
const PROFILE = '/etc/NetworkManager/system-connections/eth0.nmconnection';
const IMAGE = '/srv/shared/vm1.qcow2';
const GET = 'node3# curl -sS -m 5 http://192.168.90.210/';
const ANSWERS: Step = [GET, /^hello/];
const SILENT: Step = [GET, /No route to host/];
const MIGRATE = 'virsh migrate --live vm1 qemu+ssh://node2/system';
const OPEN_PORTS = 'node2# firewall-cmd --add-port=49152-49215/tcp';
const COPY_DEFINITION = 'node1# virsh migrate --offline --persistent vm1 qemu+ssh://node2/system';

const build = (options = '') =>
  `node1# virt-builder centosstream-9 -q -o ${IMAGE} --format qcow2 --install httpd --write /var/www/html/index.html:hello --run-command 'systemctl enable httpd; sed -i "0,/method=auto/s||method=manual\\naddress1=192.168.90.210/24|" ${PROFILE}' ${options}`;

const install = (disk = IMAGE, network = 'type=direct,source=eth1,source_mode=bridge') =>
  `node1# virt-install --import --name vm1 --memory 1024 --osinfo centos-stream9 --disk ${disk} --network ${network} --noautoconsole && sleep 10`;

async function check(...own: Step[]): Promise<void> {
  const steps = [...START, ...own];
  const lines = steps.map((step) => (typeof step === 'string' ? step : step[0]));
  for (const [at, { rc, stdout, stderr }] of (await play('ready', lines)).entries()) {
    const step = steps[at]!;
    const where = `${at - START.length}: ${lines[at]}\n${stdout}${stderr}`;
    if (typeof step === 'string') expect(rc, where).toBe(0);
    else expect.soft(stdout + stderr, where).toMatch(step[1]);
  }
}

test('a guest is silent while its QEMU is stopped, and a restart of libvirtd cancels its migration', () =>
  check(
    build(),
    install(),
    'node1# pkill -STOP qemu',
    SILENT,
    'node1# pkill -CONT qemu',
    ANSWERS,
    OPEN_PORTS,
    `node1# (sleep 3; ssh node2 systemctl restart libvirtd) & ! ${MIGRATE} --bandwidth 10`,
    ['node1# virsh domstate vm1', /^running/],
    ['node2# virsh domstate vm1', /failed to get domain/],
    ANSWERS,
  ));

test('a guest on NFS migrates without a boot, is locked on all nodes, and dies with its node', () =>
  check(
    build(),
    install(),
    ANSWERS,
    ['node1# ping -c1 192.168.90.210', /100% packet loss/],
    ['node3# ssh 192.168.90.210 true', /not simulated/],
    ['node1# umount /srv/shared', /busy/],
    [`node1# ${MIGRATE}`, /node2.example.com:49152': No route to host/],
    OPEN_PORTS,
    `node1# ${MIGRATE} --persistent`,
    ANSWERS,
    [`node1# virt-cat -a ${IMAGE} /var/log/messages | grep -c 'Linux version'`, /^1\n/],
    [`node1# virt-cat -a ${IMAGE} /var/log/httpd/access_log | grep -c GET`, /^2\n/],
    ['node1# virsh start vm1', /Failed to get "write" lock/],
    'host# virsh destroy node2',
    SILENT,
    'node1# virsh start vm1 && sleep 10',
    ANSWERS,
    'host# virsh start node2 && sleep 30',
    ['node2# virsh domstate vm1', /shut off/],
    'node1# virsh managedsave vm1',
    SILENT,
    'node1# virsh start vm1',
    ANSWERS,
    'node1# virsh reset vm1',
    SILENT,
    ['node1# sleep 10; virsh shutdown vm1; sleep 5; virsh domstate vm1 --reason', /shut off \(shutdown\)/],
  ));

test('a cancelled migration leaves the guest running at its source', () =>
  check(
    build(),
    install(),
    OPEN_PORTS,
    [
      `node1# ${MIGRATE} --bandwidth 1 & sleep 9; virsh domjobinfo vm1; virsh domjobabort vm1; wait`,
      /Outgoing.*canceled/s,
    ],
    ['node1# timeout 9 virsh migrate vm1 qemu+ssh://node2/system --bandwidth 1; echo $?; sleep 2', /124/],
    ['node2# virsh list --all --name', /^\n$/],
    ANSWERS,
    [`node1# ${MIGRATE} --bandwidth 1 & sleep 9; ssh node2 poweroff; wait`, /operation failed/],
    ANSWERS,
  ));

test('two copies on one logical volume damage it', () =>
  check(
    build(),
    ['node1# lsblk -dno SERIAL /dev/disk/by-id/virtio-shared', /^shared\n/],
    `node1# dnf -y -q install lvm2 && vgcreate vms /dev/vdz && lvcreate -n vm1 -L 10G vms && qemu-img convert ${IMAGE} /dev/vms/vm1`,
    'node2# dnf -y -q install lvm2 && lvmdevices --adddev /dev/vdz && vgchange -ay vms',
    install('/dev/vms/vm1'),
    ANSWERS,
    ['node1# lvchange -an vms/vm1', /in use/],
    COPY_DEFINITION,
    'node2# virsh start vm1 && sleep 15',
    ['node1# virt-ls -d vm1 /', /Structure needs cleaning/],
    [GET, /500 Internal/],
    ...onBoth('virsh destroy vm1'),
    'node1# virsh start vm1 && sleep 10',
    SILENT,
    `node1# virsh destroy vm1 && qemu-img convert ${IMAGE} raw && dd if=raw of=/dev/vms/vm1 bs=4M && virsh start vm1 && sleep 10`,
    ANSWERS,
  ));

test('NFS without locks lets two copies damage a qcow2 image', () =>
  check(
    build(),
    'node4# systemctl stop firewalld',
    ...onBoth('umount /srv/shared && mount -o vers=3,nolock node4:/export /srv/shared'),
    install(),
    COPY_DEFINITION,
    'node2# virsh start vm1 && sleep 15',
    [`node2# qemu-img check -U ${IMAGE}; echo $?`, /\d errors were found.*\n2\n/s],
  ));

test('a bridged guest may ignore the power key, and has a firewall of its own', () =>
  check(
    build(
      `--install firewalld --run-command 'echo HandlePowerKey=ignore >> /etc/systemd/logind.conf; systemctl enable firewalld'`,
    ),
    'node1# ip link add br0 type bridge && ip link set eth1 master br0 && ip address flush dev eth1 && ip address add 192.168.90.110/24 dev br0 && ip link set br0 up',
    install(IMAGE, 'bridge=br0'),
    ...onBoth('ping -c1 192.168.90.210'),
    SILENT,
    ['node1# virsh shutdown vm1; sleep 60; virsh domstate vm1', /running/],
  ));

test('a guest on the default network gets a lease, and starts with its node', () =>
  check(
    `node1# virt-builder centosstream-9 -q -o /data/vm1.img`,
    install('/data/vm1.img', 'default'),
    'node1# virsh autostart vm1',
    'host# virsh reboot node1 && sleep 60',
    `node1# ping -c1 $(virsh domifaddr vm1 | grep -o '192[0-9.]*')`,
    ['host# virsh list --all --name | grep -c vm1', /^0/],
  ));

test('GFS2 is shared storage, and passes image locks on', () =>
  check(
    ...onBoth('umount /srv/shared && dnf -y -q --enablerepo=resilientstorage install dlm gfs2-utils'),
    'node1# pcs host auth node1 node2 -u hacluster -p centos && pcs cluster setup pair node1 node2 --start --wait=120',
    ...onBoth('systemctl start dlm && sleep 10'),
    'node1# mkfs.gfs2 -q -O -j2 -p lock_dlm -t pair:vms /dev/vdz',
    ...onBoth('mount /dev/vdz /srv/shared'),
    build(),
    install(),
    OPEN_PORTS,
    `node1# ${MIGRATE}`,
    ANSWERS,
    [`node1# virt-cat -a ${IMAGE} /var/log/httpd/access_log`, /GET/],
    ['node1# virsh start vm1', /Failed to get "write" lock/],
    'node2# virsh reboot vm1 && sleep 15',
    [`node1# virt-cat -a ${IMAGE} /var/log/messages`, /Shutting down.*Linux version/s],
    'host# virsh destroy node2',
    // The cluster has no fence device, so the lost node's locks are never released.
    ['node1# timeout 60 virsh start vm1; echo $?', /^124/],
  ));
