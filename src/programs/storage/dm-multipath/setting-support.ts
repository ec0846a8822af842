import type { SupportTable } from '../../../kernel/support';

/** The settings of multipath.conf. */
export const MULTIPATH_SETTINGS = {
  works: `alias alias_prefix config_dir device devnode fast_io_fail_tmo features find_multipaths no_path_retry path_grouping_policy path_selector
    polling_interval product property protocol reservation_key user_friendly_names vendor wwid`,
  harmless: `allow_usb_devices detect_checker detect_prio disable_changed_wwids enable_foreign force_sync getuid_callout max_fds
    max_sectors_kb missing_uev_wait_timeout multipath_dir pg_timeout reassign_maps remove_retries retain_attached_hw_handler
    retrigger_delay retrigger_tries rr_min_io rr_min_io_rq rr_weight strict_timing uxsock_timeout vpd_vendor`,
  unsimulated: `all_tg_pt=no bindings_file checker_timeout deferred_remove=no delay_wait_checks=no delay_watch_checks=no
    dev_loss_tmo eh_deadline failback=manual find_multipaths_timeout flush_on_last_del=no ghost_delay=no hardware_handler=0
    log_checker_err marginal_path_double_failed_time marginal_path_err_rate_threshold marginal_path_err_recheck_gap_time
    marginal_path_err_sample_time marginal_pathgroups=no max_polling_interval partition_delimiter path_checker=tur prio=const
    prio_args prkeys_file product_blacklist queue_without_daemon=no recheck_wwid=no revision san_path_err_forget_rate
    san_path_err_recovery_time san_path_err_threshold skip_kpartx type uid_attribute=ID_SERIAL uid_attrs verbosity=2 wwids_file`,
  decisive: 'all_tg_pt dev_loss_tmo flush_on_last_del product_blacklist queue_without_daemon uid_attribute uid_attrs',
} satisfies SupportTable;
