import {
  configFile,
  directory,
  type Package,
  packagesFrom,
  programs,
  unitFile,
} from '../../../machine/packages/package';

/** The quorum device's daemons: for cluster nodes, and for the machine that decides. */
export const packages: readonly Package[] = packagesFrom('highavailability', [
  {
    name: 'corosync-qdevice',
    version: '3.0.2-2.el9',
    download: 107,
    installed: 250,
    summary: 'The Corosync Cluster Engine Qdevice',
    license: 'BSD',
    requires: ['corosync', 'corosynclib'],
    files: [
      ...programs('/usr/sbin', 'corosync-qdevice corosync-qdevice-net-certutil corosync-qdevice-tool'),
      configFile('/etc/sysconfig/corosync-qdevice', '# More options for the daemon.\nCOROSYNC_QDEVICE_OPTIONS=""\n'),
      directory('/etc/corosync/qdevice', { mode: 0o770 }),
      unitFile(
        'corosync-qdevice.service',
        '[Unit]\nDescription=Corosync Qdevice daemon\nDocumentation=man:corosync-qdevice\nConditionKernelCommandLine=!nocluster\nRequires=corosync.service\nAfter=corosync.service\n\n[Service]\nEnvironmentFile=-/etc/sysconfig/corosync-qdevice\nExecStart=/usr/sbin/corosync-qdevice -f $COROSYNC_QDEVICE_OPTIONS\nType=notify\nStandardError=null\nRestart=on-failure\nRuntimeDirectory=corosync-qdevice\nRuntimeDirectoryMode=0770\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
  {
    name: 'corosync-qnetd',
    version: '3.0.2-2.el9',
    download: 98,
    installed: 230,
    summary: 'The Corosync Cluster Engine Qdevice Network Daemon',
    license: 'BSD',
    source: 'corosync-qdevice-3.0.2-2.el9',
    groups: [{ name: 'coroqnetd', gid: 988 }],
    users: [
      {
        name: 'coroqnetd',
        uid: 989,
        group: 'coroqnetd',
        comment: 'User for corosync-qnetd',
        home: '/',
        shell: '/sbin/nologin',
      },
    ],
    files: [
      ...programs('/usr/bin', 'corosync-qnetd corosync-qnetd-certutil corosync-qnetd-tool'),
      configFile(
        '/etc/sysconfig/corosync-qnetd',
        '# More options for the daemon, such as -p PORT.\nCOROSYNC_QNETD_OPTIONS=""\n',
      ),
      directory('/etc/corosync/qnetd', { mode: 0o770, owner: 'coroqnetd', group: 'coroqnetd' }),
      unitFile(
        'corosync-qnetd.service',
        '[Unit]\nDescription=Corosync Qdevice Network daemon\nDocumentation=man:corosync-qnetd\nConditionKernelCommandLine=!nocluster\nRequires=network-online.target\nAfter=network-online.target\n\n[Service]\nEnvironmentFile=-/etc/sysconfig/corosync-qnetd\nExecStart=/usr/bin/corosync-qnetd -f $COROSYNC_QNETD_OPTIONS\nType=notify\nStandardError=null\nRestart=on-abnormal\nUser=coroqnetd\nRuntimeDirectory=corosync-qnetd\nRuntimeDirectoryMode=0770\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
]);
