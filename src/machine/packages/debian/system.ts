import { notSimulated } from '../../../kernel/support';
import { binary, configFile, directory, program, programs, textFile, unitFile } from '../package';
import { type DebianEntries, initScript } from './entry';

const cronService = unitFile(
  'cron.service',
  '[Unit]\nDescription=Regular background program processing daemon\nDocumentation=man:cron(8)\nAfter=remote-fs.target nss-user-lookup.target\n\n[Service]\nEnvironmentFile=-/etc/default/cron\nExecStart=/usr/sbin/cron -f $EXTRA_OPTS\nIgnoreSIGPIPE=false\nKillMode=process\nRestart=on-failure\n\n[Install]\nWantedBy=multi-user.target\n',
);

const SUDOERS = `Defaults\tenv_reset
Defaults\tsecure_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

root\tALL=(ALL:ALL) ALL
%sudo\tALL=(ALL:ALL) ALL

#includedir /etc/sudoers.d
`;

const UPDATE_INITRAMFS = `#!/bin/sh
echo 'update-initramfs: warning: ${notSimulated('the initial RAM disk')}' >&2
`;

const SOURCES = `deb http://deb.debian.org/debian bookworm main
deb http://deb.debian.org/debian bookworm-updates main
deb http://security.debian.org/debian-security bookworm-security main
`;

const NAME_SERVICES = `passwd:         files
group:          files
shadow:         files
gshadow:        files

hosts:          files dns
networks:       files

protocols:      db files
services:       db files
ethers:         db files
rpc:            db files

netgroup:       nis
`;

export const SYSTEM: DebianEntries = {
  coreutils: { from: ['coreutils', 'which'] },
  bash: { from: ['bash'] },
  'libc-bin': { from: ['glibc'], files: [configFile('/etc/nsswitch.conf', NAME_SERVICES)] },
  grep: { from: ['grep'] },
  sed: { from: ['sed'] },
  mawk: { from: ['gawk'] },
  findutils: { from: ['findutils'] },
  diffutils: { from: ['diffutils'] },
  'util-linux': { from: ['util-linux'] },
  procps: { from: ['procps-ng'] },
  lsof: { from: ['lsof'] },
  psmisc: { from: ['psmisc'] },
  hostname: { from: ['hostname'] },
  less: { from: ['less'] },
  tar: { from: ['tar'] },
  bzip2: { from: ['bzip2'] },
  gzip: { from: ['gzip'] },
  'ncurses-bin': { from: ['ncurses'] },
  'vim-tiny': { from: ['vim-minimal'] },
  kmod: { from: ['kmod'] },
  sudo: { from: ['sudo'], files: [configFile('/etc/sudoers', SUDOERS, { mode: 0o440 })] },
  curl: { from: ['curl'] },
  wget: { from: ['wget'] },
  bc: { from: ['bc'] },
  passwd: { from: ['shadow-utils', 'passwd'], without: ['adduser'] },
  adduser: {
    files: [program('/usr/sbin/adduser', 'adduser'), program('/usr/sbin/deluser', 'deluser')],
  },
  systemd: { from: ['systemd'] },
  udev: { from: ['systemd-udev'] },
  dbus: { from: ['dbus-broker'] },
  tzdata: { from: ['tzdata'] },
  python3: { from: ['python3'] },
  dpkg: {
    from: ['start-stop-daemon'],
    summary: 'dpkg',
    files: [program('/usr/bin/dpkg', 'dpkg'), program('/usr/bin/dpkg-query', 'dpkg-query')],
  },
  apt: {
    summary: 'Installs and removes packages',
    provides: ['apt-transport-https'],
    files: [
      ...programs('/usr/bin', 'apt apt-cache apt-get apt-mark'),
      configFile('/etc/apt/sources.list', SOURCES),
      directory('/etc/apt/sources.list.d'),
    ],
  },
  'apt-utils': { summary: 'Lets packages be configured before they are unpacked' },
  'init-system-helpers': {
    summary: 'The commands service and update-rc.d',
    files: programs('/usr/sbin', 'service update-rc.d'),
  },
  'initramfs-tools': {
    summary: 'Builds the initial RAM disk',
    files: [textFile('/usr/sbin/update-initramfs', UPDATE_INITRAMFS, { mode: 0o755 })],
  },
  'lsb-release': { summary: 'Names the distribution', files: programs('/usr/bin', 'lsb_release') },
  cron: {
    files: [
      cronService,
      initScript('cron'),
      binary('/usr/sbin/cron', 56_000),
      program('/usr/bin/crontab', 'crontab', { mode: 0o2755 }),
      directory('/etc/cron.d'),
      directory('/var/spool/cron/crontabs', { mode: 0o1730 }),
    ],
    presets: ['cron.service'],
  },
  rsyslog: { from: ['rsyslog'] },
  tree: { from: ['tree'] },
  nano: { from: ['nano'] },
  vim: { from: ['vim-enhanced'] },
  xxd: { from: ['vim-common'] },
  gawk: { from: ['gawk'] },
  file: { from: ['file'] },
  'man-db': { from: ['man-db'] },
  'bash-completion': { from: ['bash-completion'] },
  'ca-certificates': { from: ['ca-certificates'] },
  openssl: { from: ['openssl'] },
  jq: { from: ['jq'] },
  git: { from: ['git'] },
  tmux: { from: ['tmux'] },
  zip: { from: ['zip'] },
  unzip: { from: ['unzip'] },
  'xz-utils': { from: ['xz'] },
  patch: { from: ['patch'] },
  dos2unix: { from: ['dos2unix'] },
  'libxml2-utils': { from: ['libxml2'] },
  'python3-pip': { from: ['python3-pip'] },
  ipmitool: { from: ['ipmitool'] },
  'libvirt-clients': { from: ['libvirt-client'] },
  'libvirt-daemon-system': { from: ['libvirt-daemon', 'libvirt-daemon-kvm', 'qemu-kvm'] },
  'qemu-utils': { from: ['qemu-img'] },
  virtinst: { from: ['virt-install', 'osinfo-db', 'guestfs-tools'] },
};
