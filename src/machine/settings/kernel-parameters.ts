import { namesIn } from '../../kernel/support';
import { LenientRegExp } from '../../text/regex/bounded-regexp';

const pattern = (names: string) => new LenientRegExp(`^(${namesIn(names.replaceAll('.', '\\.')).join('|')})$`);

/** Parameters that guides for clusters, databases and load balancers set, and that /proc/sys lacks here. */
const ABSENT =
  pattern(`fs.(inotify.max_user_(instances|watches)|nr_open|suid_dumpable|may_detach_mounts|protected_(hardlinks|symlinks|regular|fifos))
  fs.nfs.(nlm_(tcp|udp)port|nlm_grace_period|nsm_local_state) sunrpc.tcp_(max_)?slot_table_entries
  kernel.(core_pattern|core_uses_pid|dmesg_restrict|domainname|hung_task_(panic|timeout_secs)|kptr_restrict|msgm(ax|nb|ni))
  kernel.(nmi_watchdog|numa_balancing|printk|sched_rt_(runtime|period)_us|sem|shmmni|threads-max|watchdog(_thresh)?)
  kernel.((soft|hard)lockup_panic|unknown_nmi_panic|panic_on_(io_nmi|unrecovered_nmi|warn))
  net.bridge.bridge-nf-call-(arp|ip|ip6)tables net.core.([rw]mem_default|netdev_max_backlog|optmem_max|default_qdisc)
  net.ipv4.conf.[^.]+.(arp_(accept|announce|filter|ignore|notify)|(accept|secure|send)_redirects|accept_(local|source_route))
  net.ipv4.conf.[^.]+.(forwarding|force_igmp_version|log_martians|promote_secondaries|proxy_arp|route_localnet|rp_filter)
  net.ipv4.(icmp_echo_ignore_broadcasts|icmp_ignore_bogus_error_responses|igmp_max_memberships|ip_local_reserved_ports)
  net.ipv4.neigh.[^.]+.(gc_thresh[123]|gc_stale_time|base_reachable_time_ms) net.ipv4.vs.(conntrack|expire_nodest_conn)
  net.ipv4.tcp_([rw]?mem|congestion_control|fin_timeout|max_(syn_backlog|tw_buckets|orphans)|mtu_probing|retries1|sack)
  net.ipv4.tcp_(slow_start_after_idle|syn(ack)?_retries|syncookies|timestamps|tw_reuse|window_scaling)
  net.ipv6.(ip_nonlocal_bind|conf.[^.]+.(accept_(dad|ra|redirects)|autoconf|disable_ipv6|forwarding))
  net.(netfilter.)?nf_conntrack_(max|tcp_loose|tcp_be_liberal) vm.dirty_(background_)?bytes vm.dirty_(expire|writeback)_centisecs
  vm.(max_map_count|min_free_kbytes|nr_hugepages|overcommit_ratio|panic_on_oom|vfs_cache_pressure|zone_reclaim_mode)`);

/** Parameters that keep their value, but would change what a cluster's network does. */
const INERT = pattern(
  `net.ipv4.(ip_forward|tcp_retries2|tcp_keepalive_\\w+|conf.\\w+.arp_\\w+) net.ipv6.conf.\\w+.disable_ipv6`,
);

export const isAbsentParameter = (name: string) => ABSENT.test(name.replaceAll('/', '.'));
export const isInertParameter = (name: string) => INERT.test(name.replaceAll('/', '.'));
