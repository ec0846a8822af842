import { packagedFirewallFiles } from '../../../network/firewall-zones';
import { profileOf } from '../../distribution/profile';
import { directory, programs, textFile, unitFile } from '../package';
import { type DebianEntries, initScript } from './entry';

const sshService = unitFile(
  'ssh.service',
  '[Unit]\nDescription=OpenBSD Secure Shell server\nDocumentation=man:sshd(8) man:sshd_config(5)\nAfter=network.target auditd.service\nConditionPathExists=!/etc/ssh/sshd_not_to_be_run\n\n[Service]\nEnvironmentFile=-/etc/default/ssh\nExecStartPre=/usr/sbin/sshd -t\nExecStart=/usr/sbin/sshd -D $SSHD_OPTS\nExecReload=/usr/sbin/sshd -t\nExecReload=/bin/kill -HUP $MAINPID\nKillMode=process\nRestart=on-failure\nRestartPreventExitStatus=255\nType=notify\n\n[Install]\nWantedBy=multi-user.target\nAlias=sshd.service\n',
);

const chronyService = unitFile(
  'chrony.service',
  '[Unit]\nDescription=chrony, an NTP client/server\nDocumentation=man:chronyd(8) man:chronyc(1) man:chrony.conf(5)\nConflicts=ntpsec.service ntp.service systemd-timesyncd.service openntpd.service\nAfter=network.target\nConditionCapability=CAP_SYS_TIME\n\n[Service]\nType=forking\nPIDFile=/run/chrony/chronyd.pid\nEnvironmentFile=-/etc/default/chrony\nExecStart=/usr/sbin/chronyd $DAEMON_OPTS\n\n[Install]\nAlias=chronyd.service\nWantedBy=multi-user.target\n',
);

const NETWORKING = `[Unit]
Description=Raise network interfaces
Documentation=man:interfaces(5)
Wants=network.target
Before=network.target network-online.target

[Service]
Type=oneshot
RemainAfterExit=true
ExecStart=/sbin/ifup -a
ExecStop=/sbin/ifdown -a

[Install]
WantedBy=multi-user.target
WantedBy=network-online.target
`;

/** Debian's firewalld zones, which unlike CentOS's do not allow Cockpit. */
const debianZones = packagedFirewallFiles(profileOf({ distribution: 'debian-12' }).firewalld.extraServices).filter(
  ({ path }) => path.includes('/zones/'),
);

export const NETWORK: DebianEntries = {
  iproute2: { from: ['iproute', 'iproute-tc'] },
  'iputils-ping': { from: ['iputils'], without: ['arping'] },
  iptables: { from: ['iptables-nft'] },
  nftables: { from: ['nftables'] },
  ethtool: { from: ['ethtool'] },
  'net-tools': { from: ['net-tools'] },
  'openssh-client': { from: ['openssh', 'openssh-clients'] },
  'openssh-server': {
    from: ['openssh-server'],
    without: ['sshd.service'],
    files: [sshService, initScript('ssh')],
    provides: ['ssh'],
    presets: ['ssh.service'],
  },
  sshpass: { from: ['sshpass'] },
  chrony: {
    from: ['chrony'],
    without: ['chronyd.service'],
    files: [chronyService, initScript('chrony')],
    suggests: ['dnsutils', 'networkd-dispatcher'],
    starts: ['chrony.service'],
  },
  'network-manager': { from: ['NetworkManager'] },
  firewalld: {
    from: ['python3-firewall', 'ipset', 'firewalld-filesystem', 'firewalld'],
    without: debianZones.map(({ path }) => path.slice(path.lastIndexOf('/') + 1)),
    files: debianZones.map(({ path, content }) => textFile(path, content)),
    presets: [],
    starts: ['firewalld.service'],
  },
  ifupdown: {
    summary: 'Sets up the interfaces in /etc/network/interfaces',
    files: [
      ...programs('/usr/sbin', 'ifup ifdown'),
      directory('/etc/network/interfaces.d'),
      unitFile('networking.service', NETWORKING),
      initScript('networking'),
    ],
    presets: ['networking.service'],
  },
  'iputils-arping': { summary: 'Sends ARP requests', files: programs('/usr/bin', 'arping') },
  'netcat-openbsd': { from: ['nmap-ncat'], provides: ['netcat'] },
  'bind9-dnsutils': { from: ['bind-utils'], provides: ['dnsutils'] },
  telnet: { from: ['telnet'] },
  rsync: { from: ['rsync'] },
};
