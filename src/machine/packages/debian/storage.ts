import { symlink, textFile, unitFile } from '../package';
import { type DebianEntries, initScript } from './entry';

const NFS_SERVER_FILES = ['exportfs', 'rpc.nfsd', 'exports', 'exports.d', 'nfs-server.service', 'nfs-mountd.service'];

export const STORAGE: DebianEntries = {
  lvm2: {
    from: ['device-mapper', 'lvm2'],
    without: ['lvmdevices', 'vgimportdevices', 'devices'],
  },
  parted: { from: ['parted'] },
  'drbd-utils': {
    from: ['drbd9x-utils'],
    files: [initScript('drbd')],
    recommends: ['bsd-mailx | mailx'],
    suggests: ['heartbeat'],
  },
  gdisk: { from: ['gdisk'] },
  xfsprogs: { from: ['xfsprogs'] },
  e2fsprogs: { from: ['e2fsprogs'] },
  dosfstools: { from: ['dosfstools'] },
  'gfs2-utils': { from: ['gfs2-utils'] },
  'lvm2-lockd': { from: ['lvm2-lockd'], requires: ['lvm2'], starts: ['lvmlockd.service'] },
  'dlm-controld': { from: ['dlm'], requires: ['corosync'], starts: ['dlm.service'] },
  'sg3-utils': { from: ['sg3_utils'] },
  'multipath-tools': {
    from: ['device-mapper-multipath'],
    without: ['mpathconf', 'multipathd.service'],
    files: [
      unitFile(
        'multipathd.service',
        '[Unit]\nDescription=Device-Mapper Multipath Device Controller\nBefore=iscsid.service shutdown.target\nDefaultDependencies=no\nConflicts=shutdown.target\n\n[Service]\nType=notify\nExecStart=/sbin/multipathd -d -s\nExecReload=/sbin/multipathd reconfigure\n\n[Install]\nWantedBy=sysinit.target\n',
      ),
    ],
    starts: ['multipathd.service'],
  },
  rpcbind: { from: ['rpcbind'], presets: [], starts: ['rpcbind.service'] },
  'nfs-common': {
    from: ['nfs-utils'],
    without: ['statd', ...NFS_SERVER_FILES],
    requires: ['rpcbind'],
    suggests: ['open-iscsi', 'watchdog'],
    provides: ['nfs-client'],
  },
  'nfs-kernel-server': {
    from: ['nfs-utils'],
    without: ['statd'],
    requires: ['nfs-common'],
    provides: ['nfs-server'],
    files: [
      textFile('/etc/init.d/nfs-kernel-server', '#!/bin/sh\nexec systemctl "$1" nfs-server\n', { mode: 0o755 }),
      symlink('/usr/lib/systemd/system/nfs-kernel-server.service', 'nfs-server.service'),
    ],
    starts: ['nfs-server.service'],
  },
};
