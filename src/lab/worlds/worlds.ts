import { seedRandom } from '../../kernel/random';
import { Runtime } from '../../kernel/runtime';
import { makeDirectory, readFile, writeFile } from '../../machine/files';
import { makeMachine } from '../../machine/image';
import type { ImageNic } from '../../machine/image/options';
import { powerOn } from '../../machine/power';
import { offerPackages } from '../../programs/families';
import { adoptGuests } from '../../programs/virt/hypervisor/libvirt/adopt';
import { familyLoader } from '../../simulation/families';
import { makeKernel } from '../../simulation/kernel';
import type { Machine } from '../../world/machine';
import type { Network } from '../../world/network';
import type { World } from '../../world/world';
import { CHAPTERS, type Chapter } from './chapters';

/** Spring 2023, the course's time: Monday 8 May, 09:00 in Seoul. */
const COURSE_EPOCH = Date.UTC(2023, 4, 8, 0, 0, 0);
/** The images were made some weeks before. */
const IMAGE_TIME = Date.UTC(2023, 3, 20, 3, 12, 0);
/** Simulated time given to machines to boot before the world is handed out. */
const BOOT_MS = 60_000;

const networks = {
  default: network('default', 'virbr0', '192.168.122.1/24', 'nat', ['192.168.122.2', '192.168.122.254']),
  internal: network('internal', 'virbr1', '192.168.90.1/24', 'none', ['192.168.90.2', '192.168.90.254']),
  storage: network('storage', 'virbr2', '192.168.100.1/24', 'none', null),
};

function network(
  name: string,
  bridge: string,
  address: string | null,
  forward: Network['forward'],
  range: [string, string] | null,
): Network {
  const dhcp = range && { first: range[0], last: range[1] };
  return { name, bridge, address, forward, dhcp, active: true, autostart: true };
}

const NODES = ['node1', 'node2', 'node3', 'node4'];

/** Two NICs as the course has them: eth0 gets its address by DHCP, eth1 has none yet. */
const courseNics: ImageNic[] = [
  { name: 'eth0', network: 'default', address: 'dhcp' },
  { name: 'eth1', network: 'internal', address: 'none' },
];

/** The course's hypervisor, with a prompt for its Hyper-V slides. */
function courseHost(environment: readonly string[]): Machine {
  const host = makeMachine({
    name: 'host',
    kind: 'hypervisor',
    hostname: 'host.example.com',
    nics: [{ name: 'enp1s0', network: null, address: 'dhcp' }],
    environment,
    cpus: 8,
    memoryMib: 32768,
    time: IMAGE_TIME,
  });
  for (const name of ['pwsh', 'powershell'])
    writeFile(host, `/usr/local/bin/${name}`, '', { time: IMAGE_TIME, mode: 0o755 }).program = 'pwsh';
  return host;
}

/** Where the course begins: a host without libvirt. */
function empty(): World {
  return assemble('empty', [withLabCommand(courseHost([]))], {}, COURSE_EPOCH);
}

/** The hypervisor and four freshly installed machines, all running. */
function bare(): World {
  const host = courseHost(['libvirt', 'libvirt-client', 'virt-install', 'guestfs-tools']);
  const nodes = NODES.map((name) => makeMachine({ name, nics: courseNics, autostart: true, time: IMAGE_TIME }));
  return assemble('bare', [host, ...nodes].map(withLabCommand), networks, COURSE_EPOCH);
}

/** What firewall-cmd --permanent --add-service=high-availability leaves. */
const OPEN_ZONE = `<?xml version="1.0" encoding="utf-8"?>
<zone>
  <short>Public</short>
  <service name="ssh"/>
  <service name="dhcpv6-client"/>
  <service name="cockpit"/>
  <service name="high-availability"/>
  <forward/>
</zone>
`;

/** `bare` after the chapter "리눅스 구성": addresses, names, packages, firewall and pcsd are there, and no cluster. */
function ready(): World {
  const world = bare();
  const lines = NODES.map((name, index) => `192.168.90.1${index + 1}0 ${name}.example.com ${name}`);
  const nodes = NODES.map((name, index) => {
    const machine = makeMachine({
      name,
      hostname: `${name}.example.com`,
      nics: [
        { name: 'eth0', network: 'default', address: 'dhcp' },
        { name: 'eth1', network: 'internal', address: `192.168.90.1${index + 1}0/24` },
      ],
      packages: ['pcs', 'pacemaker', 'firewalld', 'sshpass'],
      enabled: ['pcsd.service', 'firewalld.service'],
      users: [{ name: 'hacluster', password: 'centos' }],
      autostart: true,
      time: IMAGE_TIME,
    });
    writeFile(machine, '/etc/hosts', `127.0.0.1 localhost\n${lines.join('\n')}\n`, { time: IMAGE_TIME });
    writeFile(machine, '/etc/firewalld/zones/public.xml', OPEN_ZONE, { time: IMAGE_TIME, makeParents: true });
    return withLabCommand(machine);
  });
  const { host } = world.machines;
  return {
    ...world,
    name: 'ready',
    machines: Object.fromEntries([host as Machine, ...nodes].map((each) => [each.name, each])),
  };
}

/** `ready` with one machine more that belongs to no cluster: it may decide for one. */
function thirdVote(name: string): World {
  const world = ready();
  const machine = makeMachine({
    name,
    hostname: `${name}.example.com`,
    nics: [
      { name: 'eth0', network: 'default', address: 'dhcp' },
      { name: 'eth1', network: 'internal', address: '192.168.90.150/24' },
    ],
    packages: ['pcs', 'firewalld'],
    enabled: ['pcsd.service', 'firewalld.service'],
    users: [{ name: 'hacluster', password: 'centos' }],
    autostart: true,
    time: IMAGE_TIME,
  });
  writeFile(machine, '/etc/firewalld/zones/public.xml', OPEN_ZONE, { time: IMAGE_TIME, makeParents: true });
  const machines: World['machines'] = { ...world.machines, [name]: withLabCommand(machine) };
  const known = readFile(machines.node1 as Machine, '/etc/hosts');
  for (const each of Object.values(machines)) {
    if (each.kind === 'guest')
      writeFile(each, '/etc/hosts', `${known}192.168.90.150 ${name}.example.com ${name}\n`, { time: IMAGE_TIME });
  }
  return { ...world, name, machines };
}

/** So many machines with the cluster's packages on one network, booted, without a cluster: for measuring. */
export async function manyNodes(count: number, further: readonly string[] = []): Promise<World> {
  await offerPackages();
  const names = Array.from({ length: count }, (_, index) => `node${index + 1}`);
  const hosts = names.map((name, index) => `192.168.90.${index + 1} ${name}.example.com ${name}`).join('\n');
  const machines = names.map((name, index) => {
    const machine = makeMachine({
      name,
      hostname: `${name}.example.com`,
      nics: [{ name: 'eth1', network: 'internal', address: `192.168.90.${index + 1}/24` }],
      packages: ['pcs', 'pacemaker', ...further],
      enabled: ['pcsd.service'],
      users: [{ name: 'hacluster', password: 'centos' }],
      time: IMAGE_TIME,
    });
    writeFile(machine, '/etc/hosts', `127.0.0.1 localhost\n${hosts}\n`, { time: IMAGE_TIME });
    return machine;
  });
  const internal = network('internal', 'virbr1', '192.168.90.254/24', 'none', null);
  return booted(assemble('many', machines, { internal }, COURSE_EPOCH), names);
}

/**
 * The topology of the recorded clusters (`oracle/cluster/README`): five Debian nodes in containers, two NICs, pcsd
 * running, no cluster. All are off; a scenario says which come up.
 */
async function recording(): Promise<World> {
  const hosts = ['1', '2', '3', '4', '5'].map((n) => `192.168.90.1${n}0 node${n}.example.com node${n}`);
  const machines = ['1', '2', '3', '4', '5'].map((n) => {
    const machine = makeMachine({
      name: `node${n}`,
      distribution: 'debian-12',
      virtualization: 'container',
      hostname: `node${n}.example.com`,
      nics: [
        { name: 'eth0', network: 'outer', address: `10.0.0.1${n}0/24` },
        { name: 'eth1', network: 'internal', address: `192.168.90.1${n}0/24` },
      ],
      users: [
        { name: 'hacluster', password: 'centos' },
        { name: 'student', password: 'centos' },
        { name: 'rouser', password: 'centos', groups: ['haclient'] },
      ],
      time: Date.UTC(2026, 10, 22, 9, 0, 0),
    });
    writeFile(machine, '/etc/hosts', `127.0.0.1 localhost\n${hosts.join('\n')}\n`, { time: IMAGE_TIME });
    for (const path of ['/data', '/srv/web']) makeDirectory(machine, path, { time: IMAGE_TIME, parents: true });
    return machine;
  });
  const outer = network('outer', 'br-outer', '10.0.0.1/24', 'none', null);
  const internal = network('internal', 'br-internal', null, 'none', null);
  const world = assemble('recording', machines, { outer, internal }, Date.UTC(2026, 10, 22, 11, 6, 0));
  const { withPowerController } = await import('../../../test/conformance/worlds/power-controller');
  return withPowerController(world, IMAGE_TIME);
}

const DATABASES = ['mariadb-server', 'postgresql', 'postgresql-15'];
const NFS = ['rpcbind', 'nfs-kernel-server'];

const LOCAL_HOSTS = `127.0.0.1   localhost localhost.localdomain localhost4 localhost4.localdomain4
::1         localhost localhost.localdomain localhost6 localhost6.localdomain6
`;

const DISK_TOOLS = ['parted', 'gdisk', 'xfsprogs', 'e2fsprogs', 'dosfstools', 'gfs2-utils', 'drbd-utils'];

/**
 * The machines on which storage and host tools were recorded (`oracle/host/README`): Debian guests with one NIC, and the
 * hypervisor `kvmhost` without systemd units of its own.
 */
function hosts(): World {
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
  for (const machine of machines) withDisks(hypervisor, machine, { vdb: machine.name === 'node4' ? 8 : 4, vdc: 2 });
  const lab = network('lab', 'br-lab', '192.168.90.1/24', 'none', null);
  return assemble('hosts', [hypervisor, ...machines], { lab }, Date.UTC(2026, 10, 22, 11, 40, 0));
}

/** The hypervisor on which virsh was recorded: it had no guests, and no network of its own. */
function kvmhost(): World {
  const world = hosts();
  return { ...world, name: 'kvmhost', machines: { kvmhost: world.machines.kvmhost as Machine }, networks: {} };
}

/** Gives a guest further disks, by their sizes in GiB. */
function withDisks(hypervisor: Machine, guest: Machine, sizes: Readonly<Record<string, number>>): void {
  for (const [target, gib] of Object.entries(sizes)) {
    const disk = { size: gib * 2 ** 30, source: `/srv/disks/${guest.name}-${target}.img` };
    writeFile(hypervisor, disk.source, '', { time: IMAGE_TIME, makeParents: true }).size = disk.size;
    guest.disks = { ...guest.disks, [target]: disk };
  }
}

/** The machine on which resource agents were recorded (`oracle/agents/README`), and the hypervisor that holds its disks. */
function agents(): World {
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
  withDisks(hypervisor, node, { sda: 2, sdb: 2, sdc: 2, sdd: 2, sde: 2 });
  return assemble(
    'agents',
    [hypervisor, node],
    { lab: network('lab', 'br-lab', null, 'none', null) },
    time + 3_360_000,
  );
}

/** The lab room's own command, on machines that a student types on. */
function withLabCommand(machine: Machine): Machine {
  const file = writeFile(machine, '/usr/local/bin/lab', '', { time: IMAGE_TIME, mode: 0o755, makeParents: true });
  file.program = 'lab';
  return machine;
}

function assemble(name: string, machines: Machine[], nets: Record<string, Network>, epoch: number): World {
  return {
    format: 3,
    name,
    now: 0,
    epoch,
    // Not a seed that a student's world begins with, else its first keys and ids would be the ones made here.
    random: seedRandom(0),
    sequence: 1,
    queue: [],
    cause: null,
    history: [],
    machines: Object.fromEntries(machines.map((machine) => [machine.name, machine])),
    networks: nets,
    faults: [],
  };
}

/** Powers machines on and gives them time to boot. */
async function booted(world: World, names: readonly string[]): Promise<World> {
  const runtime = new Runtime(makeKernel(world), familyLoader);
  runtime.transact((draft) => {
    adoptGuests(draft);
    for (const name of names) powerOn(draft, name);
  });
  await runtime.run(BOOT_MS);
  return runtime.world;
}

const makers: Record<string, () => World | Promise<World>> = {
  empty: () => booted(empty(), ['host']),
  bare: () => booted(bare(), ['host', ...NODES]),
  ready: () => booted(ready(), ['host', ...NODES]),
  qdevice: () => booted(thirdVote('qdevice'), ['host', ...NODES, 'qdevice']),
  sites: () => booted({ ...thirdVote('arbitrator'), name: 'sites' }, ['host', ...NODES, 'arbitrator']),
  booth: async () => (await import('./two-sites')).withBooth(await startWorld('sites', 0)),
  san: async () => (await import('./san')).withSan(await startWorld('ready', 0), NODES),
  ...Object.fromEntries(
    (Object.keys(CHAPTERS) as Chapter[]).map((chapter) => [
      `after-${chapter}`,
      async () => (await import('./chapter-ends')).endOf(chapter, startWorld),
    ]),
  ),
  recording,
  agents: async () =>
    booted((await import('../../../test/conformance/worlds/databases')).withDatabases(agents(), 'node1'), ['kvmhost', 'node1']),
  kvmhost: () => booted(kvmhost(), ['kvmhost']),
  hosts: async () =>
    booted((await import('../../../test/conformance/worlds/databases')).withDatabases(hosts(), 'node4'), [
      'kvmhost',
      'node1',
      'node2',
      'node4',
    ]),
};

/** Names of the start worlds. */
export const worldNames: readonly string[] = Object.keys(makers);

/** A start world that doesn't exist. */
export class UnknownWorldError extends Error {}

const made = new Map<string, Promise<World>>();

/** A start world; the seed decides every later chance. Throws UnknownWorldError. */
export async function startWorld(name: string, seed: number): Promise<World> {
  const maker = Object.hasOwn(makers, name)
    ? makers[name]
    : (await import('../course/stages')).stageMaker(name, startWorld);
  let world = made.get(name);
  if (!world) {
    if (!maker) throw new UnknownWorldError(`no start world "${name}"; there are: ${worldNames.join(', ')}`);
    world = offerPackages().then(maker);
    made.set(name, world);
  }
  return { ...(await world), random: seedRandom(seed) };
}
