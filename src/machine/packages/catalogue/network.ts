import {
  configFile,
  directory,
  type Package,
  packagesFrom,
  program,
  programs,
  symlink,
  textFile,
  unitFile,
} from '../package';

/** Packages for networking, remote login, the firewall and time synchronization. */
export const network: readonly Package[] = packagesFrom('baseos', [
  {
    name: 'iproute',
    version: '6.1.0-1.el9',
    imageVersion: '5.18.0-1.el9',
    download: 820,
    installed: 2400,
    summary: 'Advanced IP routing and network device configuration tools',
    license: 'GPLv2+ and Public Domain',
    files: programs('/usr/sbin', 'ip ss'),
  },
  {
    name: 'iputils',
    version: '20210202-8.el9',
    download: 174,
    installed: 456,
    summary: 'Network monitoring tools including ping',
    license: 'BSD and GPLv2+',
    files: [
      program('/usr/bin/ping', 'ping', { mode: 0o755 }),
      ...programs('/usr/bin', 'tracepath'),
      ...programs('/usr/sbin', 'arping'),
      symlink('/usr/bin/ping6', 'ping'),
    ],
  },
  {
    name: 'ethtool',
    version: '2:6.2-1.el9',
    download: 234,
    installed: 700,
    summary: 'Settings tool for Ethernet NICs',
    license: 'GPLv2',
    files: programs('/usr/sbin', 'ethtool'),
  },
  {
    name: 'NetworkManager',
    version: '1:1.43.5-1.el9',
    imageVersion: '1:1.41.5-1.el9',
    download: 2240,
    installed: 7090,
    summary: 'Network connection manager and user applications',
    license: 'GPLv2+ and LGPLv2+',
    requires: ['dbus-broker', 'systemd'],
    files: [
      directory('/etc/sysconfig/network-scripts'),
      ...programs('/usr/bin', 'nmcli'),
      ...programs('/usr/sbin', 'NetworkManager'),
      directory('/etc/NetworkManager/system-connections', { mode: 0o755 }),
      directory('/etc/NetworkManager/conf.d'),
      directory('/etc/NetworkManager/dispatcher.d'),
      configFile('/etc/NetworkManager/NetworkManager.conf', '[main]\n#plugins=keyfile,ifcfg-rh\n\n[logging]\n'),
      unitFile(
        'NetworkManager.service',
        `[Unit]
Description=Network Manager
Documentation=man:NetworkManager(8)
Wants=network.target
After=network-pre.target dbus.service
Before=network.target

[Service]
Type=dbus
BusName=org.freedesktop.NetworkManager
ExecReload=/usr/bin/busctl call org.freedesktop.NetworkManager /org/freedesktop/NetworkManager org.freedesktop.NetworkManager Reload u 0
ExecStart=/usr/sbin/NetworkManager --no-daemon
Restart=on-failure
KillMode=process

[Install]
WantedBy=multi-user.target
Also=NetworkManager-dispatcher.service
Also=NetworkManager-wait-online.service
`,
      ),
      unitFile(
        'NetworkManager-dispatcher.service',
        `[Unit]
Description=Network Manager Script Dispatcher Service

[Service]
Type=dbus
BusName=org.freedesktop.nm_dispatcher
ExecStart=/usr/libexec/nm-dispatcher

[Install]
Alias=dbus-org.freedesktop.nm-dispatcher.service
`,
      ),
      textFile('/usr/libexec/nm-dispatcher', '', { mode: 0o755, size: 61_000 }),
      unitFile(
        'NetworkManager-wait-online.service',
        `[Unit]
Description=Network Manager Wait Online
Documentation=man:NetworkManager-wait-online.service(8)
Requires=NetworkManager.service
After=NetworkManager.service
Before=network-online.target

[Service]
Type=oneshot
ExecStart=/usr/bin/nm-online -s -q
RemainAfterExit=yes
Environment=NM_ONLINE_TIMEOUT=60

[Install]
WantedBy=network-online.target
`,
      ),
    ],
    presets: ['NetworkManager.service', 'NetworkManager-dispatcher.service', 'NetworkManager-wait-online.service'],
  },
  {
    name: 'NetworkManager-config-server',
    version: '1:1.43.5-1.el9',
    imageVersion: '1:1.41.5-1.el9',
    architecture: 'noarch',
    download: 15,
    installed: 1,
    summary: 'NetworkManager config file for "server-like" defaults',
    license: 'GPLv2+ and LGPLv2+',
    source: 'NetworkManager-1.43.5-1.el9',
    files: [
      // NetworkManager leaves devices without a profile unconnected, and keeps addresses when a cable is unplugged.
      textFile('/usr/lib/NetworkManager/conf.d/00-server.conf', '[main]\nno-auto-default=*\nignore-carrier=*\n'),
    ],
  },
  {
    name: 'openssh',
    version: '8.7p1-29.el9',
    imageVersion: '8.7p1-24.el9',
    download: 456,
    installed: 1880,
    summary: 'An open source implementation of SSH protocol version 2',
    license: 'BSD',
    files: [...programs('/usr/bin', 'ssh-keygen'), directory('/etc/ssh')],
  },
  {
    name: 'openssh-clients',
    version: '8.7p1-29.el9',
    imageVersion: '8.7p1-24.el9',
    download: 714,
    installed: 2620,
    summary: 'An open source SSH client applications',
    license: 'BSD',
    source: 'openssh-8.7p1-29.el9',
    requires: ['openssh'],
    files: [
      ...programs('/usr/bin', 'ssh scp ssh-copy-id ssh-keyscan'),
      directory('/etc/ssh/ssh_config.d'),
      configFile('/etc/ssh/ssh_config', 'Include /etc/ssh/ssh_config.d/*.conf\n'),
    ],
  },
  {
    name: 'openssh-server',
    version: '8.7p1-29.el9',
    imageVersion: '8.7p1-24.el9',
    download: 464,
    installed: 1060,
    summary: 'An open source SSH server daemon',
    license: 'BSD',
    source: 'openssh-8.7p1-29.el9',
    requires: ['openssh'],
    groups: [{ name: 'ssh_keys', gid: 101 }],
    users: [
      {
        name: 'sshd',
        uid: 74,
        group: 'sshd',
        comment: 'Privilege-separated SSH',
        home: '/usr/share/empty.sshd',
        shell: '/usr/sbin/nologin',
      },
    ],
    files: [
      ...programs('/usr/sbin', 'sshd'),
      directory('/usr/share/empty.sshd', { mode: 0o711 }),
      configFile(
        '/etc/ssh/sshd_config',
        'Include /etc/ssh/sshd_config.d/*.conf\n\nPermitRootLogin yes\nAuthorizedKeysFile\t.ssh/authorized_keys\nSubsystem\tsftp\t/usr/libexec/openssh/sftp-server\n',
        { mode: 0o600 },
      ),
      directory('/etc/ssh/sshd_config.d', { mode: 0o700 }),
      unitFile(
        'sshd.service',
        `[Unit]
Description=OpenSSH server daemon
Documentation=man:sshd(8) man:sshd_config(5)
After=network.target sshd-keygen.target
Wants=sshd-keygen.target

[Service]
Type=notify
EnvironmentFile=-/etc/sysconfig/sshd
ExecStart=/usr/sbin/sshd -D $OPTIONS
ExecReload=/bin/kill -HUP $MAINPID
KillMode=process
Restart=on-failure
RestartSec=42s

[Install]
WantedBy=multi-user.target
`,
      ),
      unitFile(
        'sshd-keygen.target',
        '[Unit]\nWants=sshd-keygen@rsa.service\nWants=sshd-keygen@ecdsa.service\nWants=sshd-keygen@ed25519.service\nPartOf=sshd.service\n',
      ),
      unitFile(
        'sshd-keygen@.service',
        `[Unit]
Description=OpenSSH %i Server Key Generation
ConditionFileNotEmpty=|!/etc/ssh/ssh_host_%i_key
PartOf=sshd-keygen.target

[Service]
Type=oneshot
EnvironmentFile=-/etc/sysconfig/sshd
ExecStart=/usr/libexec/openssh/sshd-keygen %i

[Install]
WantedBy=sshd-keygen.target
`,
      ),
      program('/usr/libexec/openssh/sshd-keygen', 'sshd-keygen'),
      textFile('/usr/libexec/openssh/sftp-server', '', { mode: 0o755, size: 110_000 }),
    ],
    presets: ['sshd.service'],
  },
  {
    name: 'nftables',
    version: '1:1.0.4-9.el9',
    download: 409,
    installed: 850,
    summary: 'Netfilter Tables userspace utillites',
    license: 'GPLv2',
    files: [
      ...programs('/usr/sbin', 'nft'),
      directory('/etc/nftables'),
      configFile('/etc/sysconfig/nftables.conf', '# The rules that nftables.service loads.\n', { mode: 0o600 }),
      unitFile(
        'nftables.service',
        '[Unit]\nDescription=Netfilter Tables\nWants=network-pre.target\nBefore=network-pre.target\n\n[Service]\nType=oneshot\nExecStart=/sbin/nft -f /etc/sysconfig/nftables.conf\nExecReload=/sbin/nft -c -f /etc/sysconfig/nftables.conf\nExecReload=/sbin/nft flush ruleset\nExecReload=/sbin/nft -f /etc/sysconfig/nftables.conf\nExecStop=/sbin/nft flush ruleset\nRemainAfterExit=yes\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
  {
    name: 'chrony',
    version: '4.3-1.el9',
    imageVersion: '4.2-1.el9',
    download: 329,
    installed: 670,
    summary: 'An NTP client/server',
    license: 'GPLv2',
    users: [
      { name: 'chrony', uid: 993, group: 'chrony', comment: '', home: '/var/lib/chrony', shell: '/sbin/nologin' },
    ],
    groups: [{ name: 'chrony', gid: 993 }],
    files: [
      ...programs('/usr/bin', 'chronyc'),
      ...programs('/usr/sbin', 'chronyd'),
      configFile(
        '/etc/chrony.conf',
        `# Public NTP servers of the distribution's pool.
pool 2.centos.pool.ntp.org iburst

# NTP servers from DHCP.
sourcedir /run/chrony-dhcp

# What chronyd has learned about this clock survives a restart here.
driftfile /var/lib/chrony/drift

# Jumps in time upset running services, so jump only just after the start: SECONDS-OFF UPDATES.
makestep 1.0 3

# Keep the hardware clock right too, for the next boot.
rtcsync

# Uncomment this to be the time server of the other nodes.
#allow 192.168.0.0/16

# Secrets shared with time servers.
keyfile /etc/chrony.keys

# Secure (NTS) sessions survive a restart here.
ntsdumpdir /var/lib/chrony

# Leap seconds from the time zone database.
leapsectz right/UTC

# Log files.
logdir /var/log/chrony
`,
      ),
      configFile('/etc/chrony.keys', '', { mode: 0o640, group: 'chrony' }),
      directory('/var/lib/chrony', { mode: 0o750, owner: 'chrony', group: 'chrony' }),
      directory('/var/log/chrony', { owner: 'chrony', group: 'chrony' }),
      unitFile(
        'chronyd.service',
        `[Unit]
Description=NTP client/server
Documentation=man:chronyd(8) man:chrony.conf(5)
After=ntpdate.service sntp.service ntpd.service
Conflicts=ntpd.service systemd-timesyncd.service
ConditionCapability=CAP_SYS_TIME

[Service]
Type=forking
PIDFile=/run/chrony/chronyd.pid
EnvironmentFile=-/etc/sysconfig/chronyd
ExecStart=/usr/sbin/chronyd $OPTIONS

[Install]
WantedBy=multi-user.target
`,
      ),
    ],
    presets: ['chronyd.service'],
  },
]);
