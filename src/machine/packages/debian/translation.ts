/** Turns commands for CentOS into those for Debian. */
import { catalogue, debianCatalogue } from '../catalogue';
import { PCS_INSTALLATION, withCrm } from './crm-commands';
import { DEBIAN_ENTRIES, partsOf } from './index';

type Rewrite = readonly [pattern: RegExp, replacement: string];

/** Where no Debian package is made of the CentOS one, or several are. */
const COUNTERPARTS = new Map([
  ['httpd', 'apache2'],
  ['httpd-core', 'apache2'],
  ['nfs-utils', 'nfs-kernel-server'],
  ['mariadb', 'mariadb-client'],
  ['postgresql-server', 'postgresql'],
  ['kmod-drbd9x', 'drbd-utils'],
  ['libvirt', 'libvirt-clients'],
  ['fence-agents-all', 'fence-agents'],
]);

const ALWAYS: readonly Rewrite[] = [
  [/\brpm -qa?\b/g, 'dpkg -l'],
  [/\becho ('[^']*'|\S+) \| passwd --stdin (\w+)/g, 'echo $2:$1 | chpasswd'],
  [/\bhttpd -/g, 'apache2ctl -'],
  [/\/etc\/httpd\/conf\/httpd\.conf/g, '/etc/apache2/apache2.conf'],
  [/\/etc\/httpd\/conf\.d/g, '/etc/apache2/conf-enabled'],
  [/\/var\/log\/httpd\/(\w+)_log/g, '/var/log/apache2/$1.log'],
  [/\/etc\/sysconfig\//g, '/etc/default/'],
  [/(?<=\bsystemctl enable --now )target\b/g, 'rtslib-fb-targetctl'],
  [/\blvmdevices --adddev/g, 'pvscan --cache'],
];

/** Commands that change firewalld are only advised where it has refused something. */
const WITHOUT_FIREWALLD: readonly Rewrite[] = [
  [/\bfirewall-cmd --permanent --list\S+/g, 'cat /etc/nftables.conf'],
  [/\bfirewall-cmd (--zone\S+ )?--(list|get|query)\S+/g, 'nft list ruleset'],
];

const WITHOUT_NETWORK_MANAGER: readonly Rewrite[] = [
  [/\b(?:nmcli con\w* mod[^&]*&& )?nmcli con\w* up /g, 'ifup '],
  [/\bnmcli device status/g, 'ip -br address'],
  [/\bnmcli con\w* show[^;&|]*/g, 'cat /etc/network/interfaces'],
];

/** The Debian package for a CentOS package's name, or for a file's path. */
export function debianCounterpart(name: string): string | undefined {
  if (name.startsWith('/'))
    return [...debianCatalogue.values()].find(({ files }) => files?.some(({ path }) => path === name))?.name;
  if (debianCatalogue.has(name)) return name;

  const part = catalogue.get(name);
  return (
    COUNTERPARTS.get(name) ??
    Object.entries(DEBIAN_ENTRIES).find((pair) => part && partsOf(...pair).includes(part))?.[0]
  );
}

function aptInstallation(words: string): string {
  const names = words.split(' ').filter((word) => /^[^-]/.test(word));
  return `apt-get install -y ${[...new Set(names.map((name) => debianCounterpart(name) ?? name))].join(' ')}`;
}

export function toDebian(command: string, isInstalled: (name: string) => boolean): string {
  const rewrites = [
    ...ALWAYS,
    ...(isInstalled('firewalld') ? [] : WITHOUT_FIREWALLD),
    ...(isInstalled('network-manager') ? [] : WITHOUT_NETWORK_MANAGER),
  ];
  const withApt = command.replace(/\bdnf (?:-\S+ )*install((?: [^\s;&|]+)+)/g, (_, words) => aptInstallation(words));
  const withPcs = rewrites.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), withApt);
  const native = isInstalled('crmsh') && !isInstalled('pcs') ? withCrm(withPcs) : withPcs;

  const lacksPcs = !isInstalled('pcs') && /(^|[;&|] )pcs /.test(native) && !native.startsWith(PCS_INSTALLATION);
  return lacksPcs ? PCS_INSTALLATION + native : native;
}
