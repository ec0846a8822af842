import { configFile, type Package, programs, unitFile } from '../../../machine/packages/package';

const ha = { architecture: 'x86_64', repository: 'highavailability' } as const;

/** The daemon that resets its machine, by watchdog or by messages on shared disks. */
export const packages: readonly Package[] = [
  {
    ...ha,
    name: 'sbd',
    version: '1.5.2-1.el9',
    download: 77,
    installed: 190,
    summary: 'Storage-based death',
    license: 'GPLv2+',
    files: [
      ...programs('/usr/sbin', 'sbd'),
      configFile(
        '/etc/sysconfig/sbd',
        '# SBD_DEVICE=""\nSBD_PACEMAKER=yes\nSBD_STARTMODE=always\nSBD_DELAY_START=no\nSBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=5\nSBD_TIMEOUT_ACTION=flush,reboot\nSBD_MOVE_TO_ROOT_CGROUP=auto\nSBD_SYNC_RESOURCE_STARTUP=yes\nSBD_OPTS=\n',
      ),
      unitFile(
        'sbd.service',
        '[Unit]\nDescription=Shared-storage based fencing daemon\nBefore=pacemaker.service\nBefore=dlm.service\nAfter=systemd-modules-load.service iscsi.service\nPartOf=corosync.service\nRefuseManualStop=true\nRefuseManualStart=true\n\n[Service]\nType=forking\nPIDFile=/run/sbd.pid\nEnvironmentFile=-/etc/sysconfig/sbd\nExecStart=/usr/sbin/sbd $SBD_OPTS -p /run/sbd.pid watch\nExecStop=/usr/bin/kill -TERM $MAINPID\nRestart=on-abort\n\n[Install]\nRequiredBy=corosync.service\nRequiredBy=pacemaker.service\nRequiredBy=dlm.service\n',
      ),
    ],
  },
];
