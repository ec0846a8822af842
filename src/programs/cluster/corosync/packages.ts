import {
  configFile,
  directory,
  type Package,
  packagesFrom,
  programs,
  textFile,
  unitFile,
} from '../../../machine/packages/package';

/** Corosync and its links. */
export const packages: readonly Package[] = packagesFrom('highavailability', [
  {
    name: 'corosync',
    version: '3.1.7-1.el9',
    download: 263,
    installed: 650,
    summary: 'The Corosync Cluster Engine and Application Programming Interfaces',
    license: 'BSD',
    url: 'http://corosync.github.io/corosync/',
    requires: ['corosynclib', 'libknet1', 'libqb', 'systemd'],
    files: [
      ...programs(
        '/usr/sbin',
        'corosync corosync-cfgtool corosync-cmapctl corosync-cpgtool corosync-keygen corosync-quorumtool corosync-blackbox',
      ),
      directory('/etc/corosync'),
      directory('/etc/corosync/uidgid.d'),
      directory('/var/lib/corosync'),
      directory('/var/log/cluster'),
      configFile(
        '/etc/logrotate.d/corosync',
        '/var/log/cluster/corosync.log {\n    daily\n    rotate 31\n    compress\n    missingok\n    notifempty\n    postrotate\n        /usr/sbin/corosync-cfgtool -L > /dev/null 2>&1 || true\n    endscript\n}\n',
      ),
      configFile(
        '/etc/sysconfig/corosync',
        '# Only an init script uses this limit on the start, in seconds.\n# Under systemd, the unit has its own timeout.\nCOROSYNC_INIT_TIMEOUT=60\n# corosync.service appends these words to the command that it starts.\n# The cluster itself is configured in /etc/corosync/corosync.conf.\nCOROSYNC_OPTIONS=""\n',
      ),
      textFile(
        '/etc/corosync/corosync.conf.example',
        'totem {\n\tversion: 2\n\tcrypto_cipher: none\n\tcrypto_hash: none\n}\n\nlogging {\n\tto_logfile: yes\n\tlogfile: /var/log/cluster/corosync.log\n\tto_syslog: yes\n}\n\nquorum {\n\t# provider: corosync_votequorum\n}\n\nnodelist {\n\tnode {\n\t\tring0_addr: 10.10.10.1\n\t\tname: node1\n\t\tnodeid: 1\n\t}\n}\n',
      ),
      unitFile(
        'corosync.service',
        `[Unit]
Description=Corosync Cluster Engine
Documentation=man:corosync man:corosync.conf man:corosync_overview
ConditionKernelCommandLine=!nocluster
Requires=network-online.target
After=network-online.target

[Service]
EnvironmentFile=-/etc/sysconfig/corosync
ExecStart=/usr/sbin/corosync -f $COROSYNC_OPTIONS
ExecStop=/usr/sbin/corosync-cfgtool -H --force
Type=notify
StandardError=null
PrivateTmp=yes

[Install]
WantedBy=multi-user.target
`,
      ),
    ],
  },
  {
    name: 'corosynclib',
    version: '3.1.7-1.el9',
    repository: 'appstream',
    download: 52,
    installed: 140,
    summary: 'The Corosync Cluster Engine Libraries',
    license: 'BSD',
    source: 'corosync-3.1.7-1.el9',
    requires: ['libqb'],
    files: [textFile('/usr/lib64/libcpg.so.4', '', { mode: 0o755, size: 24_000 })],
  },
  {
    name: 'libknet1',
    version: '1.25-2.el9',
    download: 85,
    installed: 220,
    summary: 'Kronosnet core switching implementation',
    license: 'LGPLv2+',
    source: 'kronosnet-1.25-2.el9',
    requires: ['libnozzle1'],
    recommends: ['libknet1-crypto-nss-plugin'],
  },
  {
    name: 'libnozzle1',
    version: '1.25-2.el9',
    download: 26,
    installed: 46,
    summary: 'Simple userland wrapper around kernel tap devices',
    license: 'LGPLv2+',
    source: 'kronosnet-1.25-2.el9',
  },
  {
    name: 'libqb',
    version: '2.0.6-3.el9',
    repository: 'appstream',
    download: 93,
    installed: 250,
    summary: 'Library providing high performance logging, tracing, ipc, and poll',
    license: 'LGPLv2+',
    files: programs('/usr/sbin', 'qb-blackbox'),
  },
]);
