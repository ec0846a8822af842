/** The keywords of keepalived.conf(5) that have no handler, by block. A trailing `*` stands for any ending. */
import type { SupportTable } from '../../../kernel/support';

export const TOP_LEVEL: SupportTable = {
  harmless: 'linkbeat_* use_pid_dir child_wait_time garp_group',
  unsimulated: `virtual_server virtual_server_group SSL static_ipaddress static_routes static_rules track_group
    bfd_instance net_namespace* namespace_with_ipsets instance interface_up_down_delays ~SEQ* ~LST*`,
};

export const GLOBAL: SupportTable = {
  harmless: `router_id lvs_* notification_email notification_email_from smtp_server smtp_helo_name smtp_connect_timeout
    no_email_faults max_auto_priority min_auto_priority_delay vrrp_skip_check_adv_addr vrrp_garp_master_repeat
    vrrp_garp_master_refresh_repeat vrrp_garp_lower_prio_repeat vrrp_priority vrrp_no_swap vrrp_rt_priority vrrp_cpu_affinity
    vrrp_rlimit_rttime vrrp_netlink_* vrrp_rx_bufs_* process_monitor_* checker_* bfd_* nftables* vrrp_ipsets umask random_seed`,
  unsimulated: `smtp_alert* vrrp_garp_* vrrp_min_garp vrrp_mcast_group6 vrrp_iptables vrrp_check_unicast_src vrrp_startup_delay
    vrrp_lower_prio_no_advert vrrp_higher_prio_send_advert vrrp_down_timer_adverts vrrp_notify_* vrrp_process_name notify_fifo*
    enable_snmp* enable_traps enable_dbus snmp_socket dbus_* dynamic_interfaces default_interface startup_script* shutdown_script*
    process_name* reload_* include_check log_unknown_vrids vmac_* disable_local_igmp`,
};

export const INSTANCE: SupportTable = {
  harmless: `debug garp_master_repeat garp_master_refresh_repeat garp_lower_prio_repeat skip_check_adv_addr kernel_rx_buf_size
    linkbeat_use_polling promote_secondaries old_unicast_checksum unicast_ttl`,
  unsimulated: `smtp_alert garp_* use_vmac* vmac_xmit_base use_ipvlan native_ipv6 virtual_routes virtual_rules track_bfd
    track_src_ip check_unicast_src unicast_fault_no_peer lower_prio_no_advert higher_prio_send_advert down_timer_adverts
    notify_deleted notify_master_rx_lower_pri notify_priority_changes lvs_sync_daemon_interface mcast_dst_ip vrf`,
};

export const GROUP: SupportTable = { unsimulated: 'smtp_alert track_bfd notify_priority_changes' };

export const PROCESS: SupportTable = { unsimulated: 'param_match quorum_max delay fork_delay terminate_delay' };
