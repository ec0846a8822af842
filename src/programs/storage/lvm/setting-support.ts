import type { Setting, SupportTable } from '../../../kernel/support';
import type { Section } from '../../../storage/lvm/text';
import { isKnownSetting } from './settings';

/** The settings of lvm.conf. */
export const LVM_SETTINGS = {
  works: `config/checks config/abort_on_errors devices/use_devicesfile devices/devicesfile devices/filter devices/global_filter devices/scan_lvs
    devices/multipath_component_detection backup/backup backup/archive global/test global/metadata_read_only
    global/units global/event_activation global/use_lvmlockd
    global/system_id_source global/system_id_file activation/volume_list activation/auto_activation_volume_list
    activation/read_only_volume_list activation/activation_mode local/system_id local/extra_system_ids`,
  harmless: `devices/obtain_device_list_from_udev devices/external_device_info_source devices/hints devices/cache devices/cache_dir
    devices/cache_file_prefix devices/write_cache_state devices/sysfs_scan devices/search_for_devnames devices/md_component_detection
    devices/md_component_checks devices/fw_raid_component_detection devices/md_chunk_alignment devices/data_alignment_detection
    devices/data_alignment_offset_detection devices/ignore_lvm_mirrors devices/issue_discards devices/allow_mixed_block_sizes
    devices/disable_after_error_count global/use_lvmetad global/lvmetad_update_wait_time global/use_aio global/use_lvmpolld
    global/notify_dbus global/io_memory_size global/prioritise_write_locks global/fallback_to_lvm1 global/locking_dir
    global/fallback_to_clustered_locking global/fallback_to_local_locking global/abort_on_internal_errors activation/checks
    activation/udev_sync activation/udev_rules activation/verify_udev_operations activation/reserved_stack activation/reserved_memory
    activation/process_priority activation/use_mlockall activation/mlock_filter activation/use_linear_target local/host_id`,
  restUnsimulated: true,
  decisive: `devices/scan devices/types devices/allow_changes_with_duplicate_pvs global/activation global/locking_type
    activation/lock_start_list activation/auto_lock_start_list tags/hosttags`,
} satisfies SupportTable;

/** The real settings among those given, as `section/name`. Misspelt ones are LVM's to report. */
export function realSettings(tree: Section): Setting[] {
  return [...tree]
    .flatMap(([section, node]) => (node instanceof Map ? [...node.keys()].map((name) => [section, name] as const) : []))
    .filter(([section, name]) => isKnownSetting(section, name))
    .map((path) => [path.join('/'), 'given']);
}
