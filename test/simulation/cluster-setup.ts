/** The commands that build a cluster of a given configuration. */
import { type Configuration, usesQuorumDevice, usesSan, usesSbd } from './configuration';
import { type Command, machineNames, nodeName } from './driver';

export interface ClusterSetup {
  /** Name of the start world. */
  readonly world: string;
  readonly machines: readonly string[];
  readonly commands: readonly Command[];
  /** The primitives that must be started in a healthy cluster. */
  readonly resources: readonly string[];
}

const INSTALL = 'dnf -y --enablerepo=highavailability,resilientstorage install';
const SETTLE = 'crm_resource --wait --timeout=300';

const on = (node: string, ...lines: string[]): Command => ({ node, cmd: lines.join('\n') });
const onEach = (machines: readonly string[], ...lines: string[]) => machines.map((node) => on(node, ...lines));
const openPort = (port: string) => `firewall-cmd --permanent --add-port=${port}; firewall-cmd --reload`;

export function clusterSetup(configuration: Configuration): ClusterSetup {
  const { nodes, storage, resources } = configuration;
  const machines = machineNames(nodes);
  const plainWorld = usesQuorumDevice(configuration) ? 'qdevice' : 'ready';
  return {
    world: usesSan(configuration) ? 'san' : plainWorld,
    machines,
    commands: [
      ...startCluster(configuration, machines),
      ...addFencing(configuration, machines),
      ...onEach(machines, 'mkdir /data'),
      ...STORAGE[storage](machines),
      on('node1', ...addResources(configuration), 'sleep 30', SETTLE),
    ],
    resources: ['service', ...(storage === 'gfs2' ? [] : ['fs']), ...resources.filter((name) => name === 'address')],
  };
}

function startCluster(configuration: Configuration, machines: readonly string[]): Command[] {
  const { quorum, tokenMs } = configuration;
  const names = machines.map(nodeName).join(' ');
  const arbiter = usesSan(configuration) ? 'node4' : 'qdevice';
  const options = {
    wait_for_all: 'quorum wait_for_all=1',
    auto_tie_breaker: 'quorum auto_tie_breaker=1',
    // votequorum(5) recommends the two together.
    last_man_standing: 'quorum last_man_standing=1 wait_for_all=1',
  }[quorum as string];
  const device = [
    on(arbiter, `${INSTALL} corosync-qnetd`, 'pcs qdevice setup model net --enable --start'),
    ...onEach(machines, `${INSTALL} corosync-qdevice`),
    on(
      'node1',
      `pcs host auth -u hacluster -p centos ${nodeName(arbiter)}`,
      `pcs quorum device add model net host=${nodeName(arbiter)} algorithm=${quorum}`,
    ),
  ];
  return [
    on(
      'node1',
      `pcs host auth -u hacluster -p centos ${names}`,
      `pcs cluster setup demo ${names} totem token=${tokenMs} ${options ?? ''} --enable`,
    ),
    ...(usesQuorumDevice(configuration) ? device : []),
    ...(usesSbd(configuration) ? enableSbd(configuration, machines) : []),
    on('node1', 'pcs cluster start --all --wait=120'),
  ];
}

/** Seconds. With a quorum device the watchdog must outlast its sync timeout of 30 s. */
const watchdogTimeout = (configuration: Configuration) => (usesQuorumDevice(configuration) ? 35 : 5);

function enableSbd(configuration: Configuration, machines: readonly string[]): Command[] {
  const timeout = watchdogTimeout(configuration);
  // Without the delay a node can reboot and rejoin while the others still wait to declare it fenced. The unit must start within 90 s.
  const delay = Math.min(85, 2 * timeout + 25);
  const enable = `pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=${timeout} SBD_DELAY_START=${delay}`;
  const packages = onEach(machines, `${INSTALL} sbd fence-agents-sbd`);
  if (configuration.fencing === 'watchdog') return [...packages, on('node1', enable)];
  const format = `pcs stonith sbd device setup device=/dev/vdb watchdog-timeout=${timeout} msgwait-timeout=${2 * timeout} --force`;
  return [...packages, shareDisk(machines, 'vdb'), on('node1', format, `${enable} device=/dev/vdb`)];
}

function shareDisk(machines: readonly string[], target: string): Command {
  const image = `/srv/${target}.img`;
  const attach = machines.map((name) => `virsh attach-disk ${name} ${image} ${target} --mode shareable --persistent`);
  return on('host', `qemu-img create -f raw ${image} 1G`, ...attach);
}

function addFencing(configuration: Configuration, machines: readonly string[]): Command[] {
  const { fencing, fenceDelay } = configuration;
  const delay = {
    none: '',
    fixed: `pcmk_delay_base=${nodeName('node1')}:5s`,
    random: 'pcmk_delay_max=10s',
    priority: '',
  }[fenceDelay];
  const map = `'pcmk_host_map=${machines.map((name) => `${nodeName(name)}:${name}`).join(';')}'`;
  const create = (id: string, options: string) => `pcs stonith create ${id} ${options} ${delay}`;
  const virsh = (id: string, hosts = map) =>
    create(id, `fence_virsh ip=192.168.122.1 username=root password=centos ${hosts}`);
  switch (fencing) {
    case 'virsh':
      return [...onEach(machines, `${INSTALL} fence-agents-virsh`), on('node1', virsh('power'))];
    case 'levels':
      return [
        ...onEach(machines, `${INSTALL} fence-agents-virsh`),
        on(
          'node1',
          virsh('power'),
          // It passes its monitor but maps every node to a guest that does not exist.
          virsh('broken', map.replaceAll(':node', ':missing')),
          "pcs stonith level add 1 'regexp%node.*' broken",
          "pcs stonith level add 2 'regexp%node.*' power",
        ),
      ];
    case 'xvm': {
      const key = 'mkdir -p /etc/cluster; echo secret > /etc/cluster/fence_xvm.key';
      return [
        on(
          'host',
          'dnf -y install fence-virtd fence-virtd-libvirt fence-virtd-multicast',
          key,
          'systemctl start fence_virtd',
        ),
        ...onEach(machines, `${INSTALL} fence-virt`, key, openPort('1229/tcp')),
        on('node1', create('power', `fence_xvm ${map}`)),
      ];
    }
    case 'sbd':
      return [on('node1', 'pcs property set stonith-timeout=120', create('power', 'fence_sbd devices=/dev/vdb'))];
    case 'watchdog':
      // A split may heal before the loser resets itself. It then hears of its own fencing, and must not merely stop Pacemaker.
      return [
        on(
          'node1',
          `pcs property set fence-reaction=panic stonith-watchdog-timeout=${2 * watchdogTimeout(configuration)}`,
        ),
      ];
    case 'scsi': {
      const hosts = `'pcmk_host_list=${machines.map(nodeName).join(' ')}'`;
      return [
        ...onEach(machines, `${INSTALL} fence-agents-scsi`),
        on('node1', `${create('power', `fence_scsi devices=/dev/sdb ${hosts}`)} meta provides=unfencing`, SETTLE),
      ];
    }
  }
}

const filesystem = (device: string, type = 'xfs') =>
  `pcs resource create fs ocf:heartbeat:Filesystem device=${device} directory=/data fstype=${type}`;
const LVM_ACTIVATE = 'pcs resource create volume ocf:heartbeat:LVM-activate vgname=vg';

const DRBD_RESOURCE = `cat > /etc/drbd.d/r0.res <<END
resource r0 {
  device /dev/drbd0; disk /dev/vdc; meta-disk internal;
  net { fencing resource-and-stonith; }
  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }
  on node1.example.com { address 192.168.90.110:7788; }
  on node2.example.com { address 192.168.90.120:7788; }
}
END`;

/** Each leaves a file system on /data, in the resource `fs`. */
const STORAGE: Record<Configuration['storage'], (machines: readonly string[]) => Command[]> = {
  disk: (machines) => [shareDisk(machines, 'vdc'), on('node1', 'mkfs.xfs /dev/vdc', filesystem('/dev/vdc'))],
  lvm: (machines) => [
    ...onEach(machines, `sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf`),
    on(
      'node1',
      'vgcreate --setautoactivation n vg /dev/sdb',
      'lvcreate -L 1G -n lv vg',
      'mkfs.xfs /dev/vg/lv',
      'vgchange -an vg',
    ),
    on(
      'node1',
      `${LVM_ACTIVATE} vg_access_mode=system_id --group storage`,
      `${filesystem('/dev/vg/lv')} --group storage`,
    ),
  ],
  gfs2: (machines) => [
    ...onEach(machines, `${INSTALL} dlm lvm2-lockd gfs2-utils`),
    on(
      'node1',
      'pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking',
      'pcs resource create lvmlockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking',
      'pcs resource clone locking interleave=true --wait=120',
      'vgcreate --shared vg /dev/sdb',
      'lvcreate --activate sy -L 1G -n lv vg',
      'mkfs.gfs2 -O -j3 -p lock_dlm -t demo:data /dev/vg/lv',
      `${LVM_ACTIVATE} lvname=lv activation_mode=shared vg_access_mode=lvmlockd --group storage`,
      'pcs resource clone storage interleave=true',
      'pcs constraint order start locking-clone then storage-clone',
      'pcs constraint colocation add storage-clone with locking-clone',
      `${filesystem('/dev/vg/lv', 'gfs2')} op monitor interval=10s on-fail=fence --group storage`,
    ),
  ],
  drbd: (machines) => [
    ...machines
      .slice(0, 2)
      .flatMap((node) => [
        on(
          'host',
          `qemu-img create -f raw /srv/${node}.img 400M`,
          `virsh attach-disk ${node} /srv/${node}.img vdc --persistent`,
        ),
        on(node, 'dnf -y install elrepo-release', 'dnf -y install kmod-drbd9x drbd9x-utils', openPort('7788/tcp')),
        on(node, DRBD_RESOURCE, 'drbdadm create-md r0', 'drbdadm up r0'),
      ]),
    on(
      'node1',
      'sleep 10; drbdadm primary --force r0; mkfs.xfs /dev/drbd0; sleep 30; drbdadm secondary r0',
      'pcs cluster cib cib.xml',
      'pcs -f cib.xml resource create mirror ocf:linbit:drbd drbd_resource=r0 promotable clone-max=2 notify=true',
      ...machines.slice(2).map((node) => `pcs -f cib.xml constraint location mirror-clone avoids ${nodeName(node)}`),
      filesystem('/dev/drbd0').replace('pcs', 'pcs -f cib.xml'),
      'pcs -f cib.xml constraint colocation add fs with Promoted mirror-clone',
      'pcs -f cib.xml constraint order promote mirror-clone then start fs',
      'pcs cluster cib-push cib.xml --config',
    ),
  ],
};

const RESOURCES = {
  address: 'address ocf:heartbeat:IPaddr2 ip=192.168.90.250 cidr_netmask=24',
  clone: 'everywhere ocf:pacemaker:Dummy clone',
  promotable: 'leader ocf:pacemaker:Stateful promotable',
};

function addResources({ resources, noQuorumPolicy, fenceAction, fenceDelay, stickiness }: Configuration): string[] {
  const priority = fenceDelay === 'priority' ? ' priority-fencing-delay=15s' : '';
  return [
    `pcs property set no-quorum-policy=${noQuorumPolicy} stonith-action=${fenceAction}${priority}`,
    // An explicit 0 would also remove the default stickiness of clones, whose instances then keep swapping nodes.
    `pcs resource defaults update priority=1 ${stickiness > 0 ? `resource-stickiness=${stickiness}` : ''}`,
    'pcs resource create service ocf:heartbeat:Dummy',
    ...resources.map((name) => `pcs resource create ${RESOURCES[name]}`),
  ];
}
