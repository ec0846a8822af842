import { namesIn } from '../../../../kernel/support';

/** The fields that `lvs -o help` lists in LVM 2.03.16. */
const FIELDS = `? cache_dirty_blocks cache_metadata_format cache_mode cache_policy cache_read_hits cache_read_misses
  cache_settings cache_total_blocks cache_used_blocks cache_write_hits cache_write_misses chunk_size convert_lv
  convert_lv_uuid copy_percent data_copies data_lv data_lv_uuid data_offset data_percent data_stripes dev_size
  devices discards help integritymismatches kernel_cache_policy kernel_cache_settings kernel_discards
  kernel_metadata_format lv_active lv_active_exclusively lv_active_locally lv_active_remotely lv_all
  lv_allocation_locked lv_allocation_policy lv_ancestors lv_attr lv_autoactivation lv_check_needed lv_converting
  lv_count lv_descendants lv_device_open lv_dm_path lv_fixed_minor lv_full_ancestors lv_full_descendants
  lv_full_name lv_health_status lv_historical lv_host lv_image_synced lv_inactive_table lv_initial_image_sync
  lv_kernel_major lv_kernel_minor lv_kernel_read_ahead lv_layout lv_live_table lv_lockargs lv_major
  lv_merge_failed lv_merging lv_metadata_size lv_minor lv_modules lv_name lv_parent lv_path lv_permissions
  lv_profile lv_read_ahead lv_role lv_size lv_skip_activation lv_snapshot_invalid lv_suspended lv_tags lv_time
  lv_time_removed lv_uuid lv_when_full max_lv max_pv metadata_devices metadata_lv metadata_lv_uuid
  metadata_percent mirror_log mirror_log_uuid move_pv move_pv_uuid new_data_offset origin origin_size
  origin_uuid parity_chunks pe_start pool_lv pool_lv_uuid pv_all pv_allocatable pv_attr pv_ba_size pv_ba_start
  pv_count pv_device_id pv_device_id_type pv_duplicate pv_exported pv_ext_vsn pv_fmt pv_free pv_in_use pv_major
  pv_mda_count pv_mda_free pv_mda_size pv_mda_used_count pv_minor pv_missing pv_name pv_pe_alloc_count
  pv_pe_count pv_size pv_tags pv_used pv_uuid pvseg_all pvseg_size pvseg_start raid_max_recovery_rate
  raid_min_recovery_rate raid_mismatch_count raid_sync_action raid_write_behind raidintegrityblocksize
  raidintegritymode region_size reshape_len reshape_len_le seg_all seg_count seg_le_ranges
  seg_metadata_le_ranges seg_monitor seg_pe_ranges seg_size seg_size_pe seg_start seg_start_pe seg_tags segtype
  selected snap_count snap_percent stripe_size stripes sync_percent thin_count thin_id transaction_id
  vdo_ack_threads vdo_bio_rotation vdo_bio_threads vdo_block_map_cache_size vdo_block_map_era_length
  vdo_compression vdo_compression_state vdo_cpu_threads vdo_deduplication vdo_hash_zone_threads vdo_header_size
  vdo_index_memory_size vdo_index_state vdo_logical_threads vdo_max_discard vdo_minimum_io_size
  vdo_operating_mode vdo_physical_threads vdo_saving_percent vdo_slab_size vdo_use_metadata_hints
  vdo_use_sparse_index vdo_used_size vdo_write_policy vg_all vg_allocation_policy vg_attr vg_autoactivation
  vg_clustered vg_exported vg_extendable vg_extent_count vg_extent_size vg_fmt vg_free vg_free_count
  vg_lock_args vg_lock_type vg_mda_copies vg_mda_count vg_mda_free vg_mda_size vg_mda_used_count
  vg_missing_pv_count vg_name vg_partial vg_permissions vg_profile vg_seqno vg_shared vg_size vg_sysid
  vg_systemid vg_tags vg_uuid writecache_block_size writecache_error writecache_free_blocks
  writecache_total_blocks writecache_writeback_blocks zero`;

/** LVM ignores underscores, and lets the prefix of the command's own fields be left out. */
export function isRealField(typed: string, prefix: string): boolean {
  const names = namesIn(FIELDS.replaceAll('_', ''));
  return [typed, prefix + typed].some((name) => names.includes(name.toLowerCase().replaceAll('_', '')));
}
