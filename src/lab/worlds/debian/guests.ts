import { writeFile } from '../../../machine/files';
import { makeMachine } from '../../../machine/image';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { assemble, IMAGE_TIME, network } from '../assemble';

const DATABASES = ['mariadb-server', 'postgresql', 'postgresql-15'];
const NFS = ['rpcbind', 'nfs-kernel-server'];

const LOCAL_HOSTS = `127.0.0.1   localhost localhost.localdomain localhost4 localhost4.localdomain4
::1         localhost localhost.localdomain localhost6 localhost6.localdomain6
`;

const DISK_TOOLS = ['parted', 'gdisk', 'xfsprogs', 'e2fsprogs', 'dosfstools', 'gfs2-utils', 'drbd-utils'];

/**
 * The machines on which storage and host tools were recorded (`test/recordings/host`): Debian guests with one NIC, and the
 * hypervisor `kvmhost` without systemd units of its own.
 */
export function hostsWorld(): World {
  const time = Date.UTC(2026, 10, 22, 9, 0, 0);
  const machines = ['1', '2', '4'].map((n) => {
    const machine = makeMachine({
      name: `node${n}`,
      distribution: 'debian-12',
      hostname: `node${n}`,
      nics: [{ name: 'enp1s0', network: 'lab', address: 'none', mac: `52:54:00:90:01:${n}0` }],
      enabled: ['chrony.service'],
      packages: [
        ...DISK_TOOLS,
        ...NFS,
        'cron',
        'rsyslog',
        'lvm2',
        'lvm2-lockd',
        'dlm-controld',
        'network-manager',
        'firewalld',
        'open-iscsi',
        'lsscsi',
        'tree',
        ...(n === '4' ? ['targetcli-fb', ...DATABASES] : []),
      ],
      users: [{ name: 'root', password: 'password' }],
      memoryMib: 1024,
      time,
    });
    const profile = `[connection]\nid=lab\nuuid=5a4c8b2e-71d6-4f0e-9d3b-0c5e7a91b2${n}0\ntype=ethernet\ninterface-name=enp1s0\n\n[ethernet]\n\n[ipv4]\naddress1=192.168.90.1${n}0/24,192.168.90.1\ndns=192.168.90.1;\nmethod=manual\n\n[ipv6]\naddr-gen-mode=default\nmethod=auto\n\n[proxy]\n`;
    const names = ['1', '2', '3', '4'].map((i) => `192.168.90.1${i}0 node${i} node${i}.example.com`).join('\n');
    writeFile(machine, '/etc/hosts', `${LOCAL_HOSTS}${names}\n`, { time });
    const path = '/etc/NetworkManager/system-connections/lab.nmconnection';
    writeFile(machine, path, profile, { time, mode: 0o600, makeParents: true });
    return machine;
  });
  const hypervisor = makeMachine({
    name: 'kvmhost',
    kind: 'hypervisor',
    distribution: 'debian-12',
    hostname: 'kvmhost',
    packages: ['libvirt-clients', 'libvirt-daemon-system', 'qemu-utils', 'virtinst'],
    time,
  });
  for (const machine of machines) addDisks(hypervisor, machine, { vdb: machine.name === 'node4' ? 8 : 4, vdc: 2 });
  const lab = network('lab', 'br-lab', '192.168.90.1/24', 'none', null);
  return assemble('hosts', [hypervisor, ...machines], { lab }, Date.UTC(2026, 10, 22, 11, 40, 0));
}

/** The hypervisor on which virsh was recorded: it had no guests, and no network of its own. */
export function hypervisorWorld(): World {
  const world = hostsWorld();
  return { ...world, name: 'kvmhost', machines: { kvmhost: world.machines.kvmhost as Machine }, networks: {} };
}

/** Adds disks to a guest; sizes are in GiB. */
export function addDisks(hypervisor: Machine, guest: Machine, sizes: Readonly<Record<string, number>>): void {
  for (const [target, gib] of Object.entries(sizes)) {
    const disk = { size: gib * 2 ** 30, source: `/srv/disks/${guest.name}-${target}.img` };
    writeFile(hypervisor, disk.source, '', { time: IMAGE_TIME, makeParents: true }).size = disk.size;
    guest.disks = { ...guest.disks, [target]: disk };
  }
}

/** The machine on which resource agents were recorded (`test/recordings/agents`), and the hypervisor that holds its disks. */
export function agentsWorld(): World {
  const time = Date.UTC(2026, 11, 18, 2, 0, 0);
  const node = makeMachine({
    name: 'node1',
    distribution: 'debian-12',
    hostname: 'node1.example.com',
    nics: [
      { name: 'eth0', network: null, address: 'none' },
      { name: 'eth1', network: 'lab', address: 'none' },
    ],
    packages: [
      ...DISK_TOOLS,
      ...NFS,
      'network-manager',
      'lvm2',
      'lvm2-lockd',
      'dlm-controld',
      'targetcli-fb',
      ...DATABASES,
    ],
    memoryMib: 2048,
    time,
  });
  node.kernel = '6.1.0-58-amd64';
  const profile =
    '[connection]\nid=lab\nuuid=5a4c8b2e-71d6-4f0e-9d3b-0c5e7a91b210\ntype=ethernet\ninterface-name=eth1\n\n[ipv4]\naddress1=192.168.90.110/24\nmethod=manual\n';
  writeFile(node, '/etc/NetworkManager/system-connections/lab.nmconnection', profile, {
    time,
    mode: 0o600,
    makeParents: true,
  });
  writeFile(node, '/etc/hosts', '127.0.0.1 localhost\n192.168.90.110 node1.example.com node1\n', { time });
  const hypervisor = makeMachine({ name: 'kvmhost', kind: 'hypervisor', distribution: 'debian-12', time });
  addDisks(hypervisor, node, { sda: 2, sdb: 2, sdc: 2, sdd: 2, sde: 2 });
  return assemble(
    'agents',
    [hypervisor, node],
    { lab: network('lab', 'br-lab', null, 'none', null) },
    time + 3_360_000,
  );
}
