import { COROSYNC_SETTINGS } from '../../src/corosync/setting-support';
import { namesIn } from '../../src/kernel/support';
import { SERVICE_SETTINGS } from '../../src/machine/systemd/setting-support';
import { SYSCONFIG } from '../../src/machine/systemd/sysconfig';
import {
  CLUSTER_PROPERTIES,
  FENCING_ATTRIBUTES,
  META_ATTRIBUTES,
  OPERATION_OPTIONS,
} from '../../src/pacemaker/controller/option-support';
import { DLM_SETTINGS } from '../../src/programs/cluster/dlm/daemon';
import { MULTIPATH_SETTINGS } from '../../src/programs/storage/dm-multipath/setting-support';
import { DRBD_SETTINGS } from '../../src/programs/storage/drbd/setting-support';
import { LVM_SETTINGS } from '../../src/programs/storage/lvm/setting-support';
import { SETTINGS as KNOWN_TO_LVM } from '../../src/programs/storage/lvm/settings';
import { ISCSI_SETTINGS } from '../../src/servers/iscsid/setting-support';
import { NFS_SETTINGS } from '../../src/servers/nfs/config';
import type { Entry } from '../../src/simulation/support/entries';
import { tableEntries } from './entries';

/** Pacemaker's options, and the settings in configuration files. */
export function settingEntries(): Entry[] {
  const supported = namesIn(`${LVM_SETTINGS.works} ${LVM_SETTINGS.harmless}`);
  const otherLvmSettings = Object.entries(KNOWN_TO_LVM)
    .flatMap(([section, names]) => namesIn(names).map((name) => `${section}/${name}`))
    .filter((path) => !supported.includes(path));
  return [
    ...tableEntries('property', 'cluster', CLUSTER_PROPERTIES),
    ...tableEntries('property', 'meta', META_ATTRIBUTES),
    ...tableEntries('property', 'op', OPERATION_OPTIONS),
    ...tableEntries('property', 'stonith', FENCING_ATTRIBUTES),
    ...Object.entries(SYSCONFIG).flatMap(([name, table]) => tableEntries('setting', `/etc/sysconfig/${name}`, table)),
    ...tableEntries('setting', 'corosync.conf', COROSYNC_SETTINGS),
    ...tableEntries('setting', 'systemd.service', SERVICE_SETTINGS),
    ...tableEntries('setting', 'lvm.conf', { ...LVM_SETTINGS, unsimulated: otherLvmSettings.join(' ') }),
    ...tableEntries('setting', 'multipath.conf', MULTIPATH_SETTINGS),
    ...tableEntries('setting', 'iscsid.conf', ISCSI_SETTINGS),
    ...tableEntries('setting', 'dlm.conf', DLM_SETTINGS),
    ...tableEntries('setting', 'drbd.conf', DRBD_SETTINGS),
    ...tableEntries('setting', 'nfs.conf', NFS_SETTINGS),
  ];
}
