/* How the guests of the recordings of host tools differed from the start world `hosts`, as their own steps show. */

type Command = readonly [machine: string, command: string];

/** A guest at its first boot: without a name or a profile, asking a second time for a lease that nobody gives. */
const firstBoot = (node: string): Command[] => [
  [
    node,
    'echo localhost > /etc/hostname; nmcli con delete lab; systemctl disable pcsd; systemctl set-default graphical.target',
  ],
  // A copy of its image has none of this boot in its journal.
  [
    'kvmhost',
    `virsh destroy ${node}; cd /var/lib/libvirt/images; cp ${node}.qcow2 new; mv new ${node}.qcow2; virsh start ${node}; sleep 180`,
  ],
  [node, 'nmcli -w 0 con up "Wired connection 1"'],
];

/** The same after what `host_setup_*` recorded. */
const setUp = (number: number): Command[] => [
  ...firstBoot(`node${number}`),
  [
    `node${number}`,
    `hostnamectl set-hostname node${number}
nmcli con add type ethernet con-name lab ifname enp1s0 ipv4.method manual ipv4.addresses 192.168.90.1${number}0/24 ipv4.gateway 192.168.90.1 ipv4.dns 192.168.90.1
nmcli con up lab; nmcli con delete "Wired connection 1"; systemctl reset-failed`,
  ],
];

/** Nobody had the address of their gateway and name server. */
const NO_GATEWAY = "nmcli con modify lab ipv4.gateway '' ipv4.dns ''; nmcli con up lab";

export const UNRECORDED_GUESTS: Readonly<Record<string, readonly Command[]>> = {
  'host_setup_node1:1': firstBoot('node1'),
  'host_setup_node4:1': firstBoot('node4'),
  'nmcli_modules:1': setUp(4),
  // No name server answered, and rpc.statd still ran from the recording of NFS (nmcli_modules:32 shows it).
  'mariadb_postgresql:1': [['node4', '> /etc/resolv.conf; systemctl start rpc-statd']],
  'systemd_firewall:1': [...setUp(2), ['node2', '> /etc/resolv.conf']],
  // sysstat's job came once.
  'systemd_firewall:90': [
    [
      'node2',
      "echo '* * * * * root command -v debian-sa1 > /dev/null && debian-sa1 1 1' > /etc/cron.d/sysstat; until journalctl -t CRON | grep -q closed; do sleep 5; done; rm /etc/cron.d/sysstat",
    ],
  ],
  // Two network namespaces of one container.
  'host_users_ssh:1': [
    ['node1', NO_GATEWAY],
    ['node2', 'hostname node1'],
  ],
};
