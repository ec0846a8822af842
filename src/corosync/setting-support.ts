import type { Setting, SupportTable } from '../kernel/support';
import { peekInode } from '../machine/files';
import { noticeNotSimulated, noticeSettings } from '../machine/support-notice';
import type { CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { noticeLogging } from './logging';

/** The keys of corosync.conf without their sections, apart from those of `logging`. */
export const COROSYNC_SETTINGS: SupportTable = {
  works: `version cluster_name config_version transport link_mode secauth crypto_cipher crypto_hash crypto_model key keyfile token
    token_coefficient token_retransmit token_retransmits_before_loss_const token_warning hold join send_join consensus merge
    downcheck linknumber mcastport knet_link_priority knet_ping_interval knet_ping_timeout knet_pong_count provider
    votes expected_votes two_node wait_for_all last_man_standing last_man_standing_window auto_tie_breaker auto_tie_breaker_node
    allow_downscale miss_count_const name nodeid quorum_votes ringX_addr`,
  // Simulated links have no limit on throughput, and processes no scheduling priority.
  harmless: `window_size max_messages fail_recv_const seqno_unchanged_const cancel_token_hold_on_retransmit
    max_network_delay knet_compression_model knet_compression_threshold knet_compression_level knet_pmtud_interval
    knet_ping_precision bindnetaddr mcastaddr broadcast ttl clear_node_high_bit qb_ipc_type sched_rr priority move_to_root_cgroup
    allow_knet_handle_fallback`,
  unsimulated: `heartbeat_failures_allowed=0 knet_mtu=0 netmtu=1500 block_unlisted_ips=yes ip_version=ipv4 ip_version=ipv4-6
    ip_version=ipv6-4 force_ip_version=0 force_ip_version=4 expected_votes_tracking=0 state_dir=/var/lib/corosync
    knet_transport=udp`,
  decisive: 'heartbeat_failures_allowed ip_version expected_votes_tracking',
};

const UIDGID = '/etc/corosync/uidgid.d';

/** Sections that configure nothing but features that the simulation lacks. */
export const COROSYNC_SECTIONS: SupportTable = { unsimulated: 'nozzle resources=off uidgid', decisive: 'resources' };

/** The settings by the name of their key, or else of their outermost section. */
export const settingsBy = (part: 'key' | 'section', entries: CorosyncSettings['entries']): Setting[] =>
  entries.map(({ key, value }) => [key.split('.').at(part === 'key' ? -1 : 0) ?? '', value]);

/** Reports the settings of corosync.conf that are not simulated. */
export function noticeConfiguration(world: World, machine: Machine, entries: CorosyncSettings['entries']): void {
  noticeSettings(world, machine.name, COROSYNC_SETTINGS, settingsBy('key', entries), 'corosync.conf');
  noticeSettings(world, machine.name, COROSYNC_SECTIONS, settingsBy('section', entries), 'corosync.conf');
  const grants = peekInode(machine, UIDGID);
  if (grants?.kind === 'directory' && Object.keys(grants.entries).length > 0)
    noticeNotSimulated(world, machine.name, `access to corosync through ${UIDGID}`);
  noticeLogging(world, machine.name, entries);
}
