import { LOGGING_SETTINGS } from '../../src/corosync/logging';
import { COROSYNC_SECTIONS, COROSYNC_SETTINGS } from '../../src/corosync/setting-support';
import { namesIn, type SupportTable } from '../../src/kernel/support';
import { DNF_SETTINGS } from '../../src/machine/settings/dnf';
import { UNIT_SETTINGS } from '../../src/machine/systemd/setting-support';
import { MULTIPATH_SETTINGS } from '../../src/programs/storage/dm-multipath/setting-support';
import { DRBD_SETTINGS } from '../../src/programs/storage/drbd/setting-support';
import { LVM_SETTINGS } from '../../src/programs/storage/lvm/setting-support';
import { DOMAIN_SETTINGS } from '../../src/programs/virt/hypervisor/libvirt/setting-support';
import { HTTPD_SETTINGS } from '../../src/servers/httpd/setting-support';
import { ISCSI_SETTINGS } from '../../src/servers/iscsid/setting-support';
import { EXPORT_OPTIONS } from '../../src/servers/nfs/exports';
import realSettings from './real-settings.json';

export type SettingFile = keyof typeof realSettings;

const ofSection = (section: string) => [UNIT_SETTINGS[section] ?? { restUnsimulated: true as const }];

/** The tables for each file whose real settings tools/probes/settings.py has listed. */
export const SETTING_FILES: Readonly<Record<SettingFile, readonly SupportTable[]>> = {
  'corosync.conf': [
    COROSYNC_SETTINGS,
    LOGGING_SETTINGS,
    COROSYNC_SECTIONS,
    // Reported by the name of their section.
    { unsimulated: 'ipaddr ipprefix macaddr watchdog_device' },
  ],
  'dnf.conf': [DNF_SETTINGS],
  'drbd.conf': [DRBD_SETTINGS],
  exports: [EXPORT_OPTIONS],
  'httpd.conf': [HTTPD_SETTINGS],
  'iscsid.conf': [ISCSI_SETTINGS],
  'libvirt domain': [DOMAIN_SETTINGS],
  'lvm.conf': [LVM_SETTINGS],
  'multipath.conf': [MULTIPATH_SETTINGS],
  'systemd.automount': ofSection('Automount'),
  'systemd.mount': ofSection('Mount'),
  'systemd.path': ofSection('Path'),
  'systemd.service': ofSection('Service'),
  'systemd.socket': ofSection('Socket'),
  'systemd.swap': ofSection('Swap'),
  'systemd.timer': ofSection('Timer'),
  'systemd.unit': ofSection('Unit'),
};

export const realNames = (file: SettingFile): string[] => namesIn(realSettings[file]);

/** A file's real settings that no table lists by name. */
export function unlistedNames(file: SettingFile): string[] {
  const listed = SETTING_FILES[file]
    .flatMap(({ works, harmless, unsimulated }) => [works, harmless, unsimulated].flatMap((list) => namesIn(list)))
    .map((entry) => entry.replace(/=.*/, ''));
  return realNames(file).filter((name) => !listed.includes(name));
}
