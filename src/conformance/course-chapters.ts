/** Where a chapter begins: a start world, and what is typed before (on node1 unless it says otherwise). */
export interface ChapterStart {
  readonly world: string;
  readonly before: readonly [machine: string, command: string][];
}

const full = (numbers: string) => [...numbers].map((n) => `node${n}.example.com`).join(' ');
const auth: [string, string] = ['node1', `pcs host auth -u hacluster -p centos ${full('1234')}`];
const setup = (numbers: string): [string, string] => [
  'node1',
  `pcs cluster setup ha_cluster_lab ${full(numbers)} --enable --start --wait=120`,
];

const qnetd: [string, string] = ['qdevice', 'dnf -y --enablerepo=highavailability install corosync-qnetd'];

/** A cluster on the SAN with LVM's system IDs, and with what the chapters on services take for granted on every node. */
const serving = (preparation: string): ChapterStart => ({
  world: 'san',
  before: [
    auth,
    setup('1234'),
    ['node1', 'pcs property set stonith-enabled=false'],
    ...[...'1234'].map((n): [string, string] => [
      `node${n}`,
      `sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf; ${preparation}`,
    ]),
  ],
});

const everywhere = (line: string) => [...'1234'].map((n): [string, string] => [`node${n}`, line]);
const USE_LVMLOCKD = "sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf";
const SCSI_FENCING = [
  auth,
  setup('1234'),
  ...everywhere('dnf -y --enablerepo=highavailability install fence-agents-scsi'),
];

/** The chapter on GFS2 needs fencing, and on node4 the daemons that only the chapter after it starts. */
const locking: ChapterStart = {
  world: 'san',
  before: [
    ...SCSI_FENCING,
    [
      'node1',
      `pcs stonith create scsi fence_scsi pcmk_host_list='${full('1234')}' devices=/dev/sdd meta provides=unfencing --wait=90`,
    ],
    ...everywhere('dnf -y --enablerepo=resilientstorage install gfs2-utils dlm lvm2-lockd'),
    ['node4', `${USE_LVMLOCKD}; systemctl start dlm lvmlockd`],
  ],
};

/** The chapters that tour pcs name a resource that the chapter on LVM makes later. */
const touring: ChapterStart = {
  world: 'ready',
  before: [auth, setup('1234'), ['node4', 'pcs resource create lvm_ha_mount ocf:heartbeat:Dummy']],
};

const REACH_BARE = `echo 127.0.0.1 bare >> /etc/hosts; ssh-keygen -N '' -f ~/.ssh/id_rsa
cp .ssh/id_rsa.pub .ssh/authorized_keys; ssh-keyscan bare > .ssh/known_hosts`;

/** The chapters; a chapter without a start goes on where the last one ended. */
export const chapters: readonly [slug: string, start: ChapterStart | null][] = [
  ['drbd', { world: 'bare', before: [] }],
  // Its lines need node2, and the host under the name `bare`, with a key to get in.
  ['ipmi', { world: 'bare', before: [['host', REACH_BARE]] }],
  // The course never starts libvirtd, and its lines need it.
  ['vm-prepare', { world: 'empty', before: [['host', 'dnf -y install libvirt-daemon; systemctl start libvirtd']] }],
  ['vm-network', null],
  ['vm-image', null],
  ['snapshot', { world: 'bare', before: [] }],
  ['net', { world: 'bare', before: [] }],
  ['ntp', null],
  ['hosts-ssh', null],
  ['first-cluster', { world: 'ready', before: [] }],
  ['iscsi-server', { world: 'ready', before: [] }],
  ['iscsi-acl', null],
  ['iscsi-chap', null],
  ['iscsi-client', null],
  // The course has it before the clients, whose packages it needs and whose error it is about.
  ['iscsid-error', null],
  ['ha-firewall', { world: 'san', before: [] }],
  ['ha-rebuild', null],
  [
    'fencing',
    {
      world: 'san',
      before: [auth, setup('1234'), ['node4', 'mkdir -p .ssh; ssh-keyscan node{1..4} > .ssh/known_hosts']],
    },
  ],
  ['fence-recover', null],
  ['add-vm', { world: 'ready', before: [auth, setup('123')] }],
  ['node-add', { world: 'ready', before: [auth, setup('124')] }],
  ['node-remove', { world: 'ready', before: [auth, setup('1234')] }],
  ['gui', touring],
  ['acl', touring],
  ['alert', null],
  ['client', null],
  ['cluster', null],
  ['cluster-cmd', null],
  ['config', null],
  ['constraint', touring],
  ['host', null],
  ['quorum', null],
  ['resource', null],
  ['stonith-class', null],
  ['status', null],
  ['stonith', null],
  ['split', touring],
  ['dr', { world: 'ready', before: [auth, setup('1234')] }],
  ['node-cmd', { world: 'ready', before: [auth, setup('1234')] }],
  ['property', null],
  ['qdevice', { world: 'qdevice', before: [auth, setup('1234'), qnetd] }],
  ['lvm', { world: 'san', before: SCSI_FENCING }],
  ['nfs', serving('dnf -y install nfs-utils; systemctl start rpcbind')],
  ['apache-prep', serving('dnf -y install httpd')],
  ['apache', null],
  ['gfs2', locking],
  ['dlm', null],
  ['pgsql', { world: 'ready', before: [] }],
];

/** Replay aid: what a reader types in place of a line, where the slides have it too early, twice, as an option, or on the wrong nodes. */
export const AMENDED: Readonly<Record<string, (line: string) => ChapterStart['before']>> = {
  // c189 is checked while the cluster of four is still there; then both sites are made, and tied from the primary one.
  c188: () => [],
  c189: (line) => [
    ['node1', `pcs cluster destroy --all; pcs cluster setup PRsite ${full('12')} --start --enable`],
    ['node4', line],
  ],
  c190: (line) => [['node1', line]],
  c255: (line) => [['node1', line], ...everywhere('partprobe')],
  c260: () => [],
  c264: (line) => [['node1', line]],
  c268: () => [],
  c272: () => [],
  c278: () => [],
  c280: (line) => [['node2', `${line}; lvcreate -l 100%FREE -n lv_nfs vg_nfs`]],
  c291: () => [],
  c316: (line) => [['node2', `${line}; lvcreate -l 100%FREE -n lv_httpd vg_httpd`]],
  c320: everywhere,
  // The slides don't label the new volume, so SELinux would deny it to Apache.
  c322: (line) => [['node2', `${line}\nchcon -t httpd_sys_content_t /mnt/html`]],
  c323: (line) => [['node2', line]],
  c330: everywhere,
  c333: (line) => [['node4', line], ...everywhere('partprobe')],
  c338: (line) => [['node4', `${line}\nlvchange -an vg_gfs2`]],
};

/** Replay aid: for a line that is an alternative to the one before it, what undoes that one and meets its preconditions. */
export const ALTERNATIVES: Readonly<Record<string, string>> = {
  c207: 'dnf -y remove pcs corosync-qnetd',
  c209: 'pcs qdevice destroy net',
  c219: qnetd[1],
  c260: `vgremove -y vg_ha_lvm; ${USE_LVMLOCKD}`,
  c317: `vgremove -y vg_httpd; ${USE_LVMLOCKD}`,
  // vgcreate has started the lockspace already; the daemons that c340 starts hold the module.
  c336: 'vgchange --lock-stop vg_gfs2',
  c344: 'systemctl stop lvmlockd dlm',
};
