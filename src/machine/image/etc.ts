import type { ImageOptions } from './options';
import { DEBIAN_BASHRC, loginProfile, ROOT_BASHRC } from './shell-startup';

/** A configuration file of the image, with its mode. */
export type EtcFile = readonly [path: string, content: string, mode?: number];

const EOL = '\n';

function repository(id: string, name: string, path: string, enabled: boolean, arch = '$basearch'): string {
  return [
    `[${id}]`,
    `name=CentOS Stream $releasever - ${name}`,
    `metalink=https://mirrors.centos.org/metalink?repo=centos-${path}-$stream&arch=${arch}&protocol=https,http`,
    'gpgkey=file:///etc/pki/rpm-gpg/RPM-GPG-KEY-centosofficial',
    'gpgcheck=1',
    'repo_gpgcheck=0',
    'metadata_expire=6h',
    'countme=1',
    `enabled=${enabled ? 1 : 0}`,
    '',
    '',
  ].join(EOL);
}

const centosRepo = [
  repository('baseos', 'BaseOS', 'baseos', true),
  repository('appstream', 'AppStream', 'appstream', true),
  repository('crb', 'CRB', 'crb', false),
].join('');

const centosAddons = [
  repository('highavailability', 'HighAvailability', 'highavailability', false),
  repository('nfv', 'NFV', 'nfv', false),
  repository('rt', 'RT', 'rt', false),
  repository('resilientstorage', 'ResilientStorage', 'resilientstorage', false),
  repository('extras-common', 'Extras packages', 'extras-sig-extras-common', true),
].join('');

const centosRelease = `NAME="CentOS Stream"
VERSION="9"
ID="centos"
ID_LIKE="rhel fedora"
VERSION_ID="9"
PLATFORM_ID="platform:el9"
PRETTY_NAME="CentOS Stream 9"
ANSI_COLOR="0;31"
LOGO="fedora-logo-icon"
CPE_NAME="cpe:/o:centos:centos:9"
HOME_URL="https://centos.org/"
BUG_REPORT_URL="https://bugzilla.redhat.com/"
REDHAT_SUPPORT_PRODUCT="Red Hat Enterprise Linux 9"
REDHAT_SUPPORT_PRODUCT_VERSION="CentOS Stream"
`;

const debianRelease = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

const profile = `# /etc/profile: environment of login shells.
if [ "$EUID" -eq 0 ]; then
    PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"
fi
export PATH
for i in /etc/profile.d/*.sh; do
    [ -r "$i" ] && . "$i"
done
unset i
if [ -n "$BASH_VERSION" ] && [ -r /etc/bashrc ]; then
    . /etc/bashrc
fi
`;

const bashrc = `# /etc/bashrc: functions and aliases of interactive shells.
if [ "$PS1" ]; then
    PS1="[\\u@\\h \\W]\\\\$ "
fi
if [ "$UID" -gt 199 ]; then
    umask 002
else
    umask 022
fi
`;

const colorAliases = `# Aliases of ls and grep in interactive shells.
if [ "$PS1" ]; then
    alias ll='ls -l --color=auto'
    alias l.='ls -d .* --color=auto'
    alias ls='ls --color=auto'
    alias grep='grep --color=auto'
    alias egrep='egrep --color=auto'
    alias fgrep='fgrep --color=auto'
fi
`;

const selinux = `# The mode from the next boot on; setenforce changes it until then.
# enforcing blocks what the policy forbids, permissive only logs it, disabled does neither.
SELINUX=enforcing
# The policy to load, by the name of its directory in /etc/selinux.
SELINUXTYPE=targeted
`;

const services = `ftp 21/tcp
ssh 22/tcp
telnet 23/tcp
smtp 25/tcp mail
domain 53/tcp
domain 53/udp
bootps 67/udp
bootpc 68/udp
http 80/tcp www
sunrpc 111/tcp portmapper rpcbind
sunrpc 111/udp portmapper rpcbind
ntp 123/udp
imap 143/tcp
snmp 161/udp
https 443/tcp
iscsi-target 3260/tcp
mysql 3306/tcp
postgresql 5432/tcp postgres
nfs 2049/tcp nfsd
nfs 2049/udp nfsd
`;

const CENTOS_HOSTS =
  '127.0.0.1   localhost localhost.localdomain localhost4 localhost4.localdomain4\n::1         localhost localhost.localdomain localhost6 localhost6.localdomain6\n';
const DEBIAN_HOSTS =
  '127.0.0.1\tlocalhost\n::1\t\tlocalhost ip6-localhost ip6-loopback\nff02::1\t\tip6-allnodes\nff02::2\t\tip6-allrouters\n';

/** Files of a fresh CentOS Stream 9. */
export function centosFiles(options: Required<Pick<ImageOptions, 'hostname'>>): EtcFile[] {
  return [
    ...commonFiles(options.hostname),
    ['/usr/lib/os-release', centosRelease],
    ['/etc/centos-release', 'CentOS Stream release 9\n'],
    ['/etc/hosts', CENTOS_HOSTS],
    [
      '/etc/fstab',
      '\n#\n# /etc/fstab\n#\nUUID=8c3b2a9d-6f5e-4d0b-9a41-7d2c5b1e0f63 /                       xfs     defaults        0 0\nUUID=0f1c2d3e-aa55-4b66-8c77-9d88ee99ff00 /boot                   xfs     defaults        0 0\n',
    ],
    ['/etc/profile', profile],
    ['/etc/bashrc', bashrc],
    ['/etc/profile.d/colorls.sh', colorAliases],
    ['/root/.bashrc', ROOT_BASHRC],
    ['/root/.bash_profile', loginProfile('.bash_profile')],
    ['/root/.bash_logout', '# ~/.bash_logout\n\n'],
    ['/etc/selinux/config', selinux],
    ['/etc/yum.repos.d/centos.repo', centosRepo],
    ['/etc/yum.repos.d/centos-addons.repo', centosAddons],
    ['/etc/redhat-release', 'CentOS Stream release 9\n'],
    ['/etc/system-release', 'CentOS Stream release 9\n'],
    ['/etc/locale.conf', 'LANG="en_US.UTF-8"\n'],
    ['/etc/default/grub', 'GRUB_TIMEOUT=1\nGRUB_CMDLINE_LINUX="console=tty0 console=ttyS0,115200n8 net.ifnames=0"\n'],
    ['/etc/sysconfig/network', ''],
    ['/etc/vconsole.conf', 'KEYMAP="us"\n'],
    ['/etc/issue', '\\S\nKernel \\r on an \\m\n\n'],
  ];
}

/** Files of the recorded cluster's Debian 12. */
export function debianFiles(options: Required<Pick<ImageOptions, 'hostname'>>): EtcFile[] {
  return [
    ...commonFiles(options.hostname),
    ['/usr/lib/os-release', debianRelease],
    ['/etc/debian_version', '12.7\n'],
    ['/etc/hosts', DEBIAN_HOSTS],
    ['/etc/fstab', '# UNCONFIGURED FSTAB FOR BASE SYSTEM\n'],
    ['/etc/profile', profile.replaceAll('/etc/bashrc', '/etc/bash.bashrc')],
    ['/etc/bash.bashrc', DEBIAN_BASHRC],
    ['/root/.bashrc', '# Put your own aliases and prompt here.\n'],
    ['/root/.profile', loginProfile('.profile')],
    ['/etc/issue', 'Debian GNU/Linux 12 \\n \\l\n\n'],
  ];
}

function commonFiles(hostname: string): EtcFile[] {
  return [
    ['/etc/hostname', `${hostname}\n`],
    ['/etc/host.conf', 'multi on\n'],
    ['/etc/resolv.conf', '# Generated by NetworkManager\n'],
    ['/etc/shells', '/bin/sh\n/bin/bash\n/usr/bin/sh\n/usr/bin/bash\n'],
    ['/etc/services', services],
    ['/etc/protocols', 'ip 0 IP\nicmp 1 ICMP\ntcp 6 TCP\nudp 17 UDP\n'],
    ['/etc/motd', ''],
    ['/etc/environment', ''],
    [
      '/etc/sysctl.conf',
      '# Kernel parameters, as name = value. Load them with "sysctl -p".\n# Prefer a file of your own in /etc/sysctl.d.\n',
    ],
  ];
}
