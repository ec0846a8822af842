/** The checks that corosync's parser applies to each value of corosync.conf. */
import type { ConfigSection, CorosyncConfig } from './config';

/** Patterns of the keys that take a non-negative integer, each with its maximum value. */
const INTEGER_KEYS: readonly [RegExp, number][] = [
  [
    /^totem\.(version|token|token_warning|token_coefficient|token_retransmit|token_retransmits_before_loss_const|hold|consensus|join|send_join|merge|downcheck|fail_recv_const|seqno_unchanged_const|heartbeat_failures_allowed|max_network_delay|window_size|max_messages|miss_count_const|knet_pmtud_interval|knet_mtu|knet_compression_threshold|netmtu|nodeid)$/,
    4294967295,
  ],
  [
    /^quorum\.(expected_votes|votes|last_man_standing_window|leaving_timeout|device\.(votes|timeout|sync_timeout))$/,
    4294967295,
  ],
  [/^quorum\.(two_node|wait_for_all|auto_tie_breaker|last_man_standing|allow_downscale|expected_votes_tracking)$/, 255],
  [/^totem\.interface\.(ttl|knet_link_priority)$/, 255],
  [/^totem\.interface\.mcastport$/, 65535],
  [/^nodelist\.node\.\d+\.(nodeid|quorum_votes)$/, 4294967295],
  [
    /^totem\.interface\.(linknumber|knet_ping_precision|knet_ping_interval|knet_ping_timeout|knet_pong_count)$/,
    4294967295,
  ],
];

const CHOICES: readonly [RegExp, readonly string[], string][] = [
  [
    /^totem\.crypto_cipher$/,
    ['none', 'aes256', 'aes192', 'aes128'],
    'Invalid cipher type. Should be none, aes256, aes192 or aes128',
  ],
  [
    /^totem\.crypto_hash$/,
    ['none', 'md5', 'sha1', 'sha256', 'sha384', 'sha512'],
    'Invalid hash type. Should be none, md5, sha1, sha256, sha384 or sha512',
  ],
  [/^totem\.crypto_model$/, ['nss', 'openssl'], 'Invalid crypto model. Should be nss or openssl'],
  [/^totem\.ip_version$/, ['ipv4', 'ipv6', 'ipv4-6', 'ipv6-4'], 'Invalid ip_version type'],
  [
    /^totem\.knet_compression_model$/,
    ['none', 'zlib', 'lz4', 'lz4hc', 'lzo2', 'lzma', 'bzip2', 'zstd'],
    'Invalid compression model. Should be zlib, lz4, lz4hc, lzo2, lzma, bzip2 or zstd',
  ],
  [/^system\.qb_ipc_type$/, ['native', 'shm', 'socket'], 'Invalid system.qb_ipc_type'],
  [/^system\.sched_rr$/, ['yes', 'no'], 'Invalid system.sched_rr value'],
  [/^system\.move_to_root_cgroup$/, ['yes', 'no', 'auto'], 'Invalid system.move_to_root_cgroup'],
  [/^system\.allow_knet_handle_fallback$/, ['yes', 'no'], 'Invalid system.allow_knet_handle_fallback'],
];

interface BadValue {
  key: string;
  value: string;
  message: string;
}

/** Returns the first value that the parser rejects, or null. */
export function badValue(config: CorosyncConfig, isFatal: (message: string) => boolean): BadValue | null {
  const visit = (section: ConfigSection, prefix: string): BadValue | null => {
    for (const [name, value] of section.values) {
      const key = `${prefix}${name}`;
      const message = valueProblem(key, value);
      if (message !== null && isFatal(message)) return { key: name, value, message };
    }
    let nodes = 0;
    for (const child of section.sections) {
      const path = `${prefix}${child.name}.`;
      const found = visit(child, path === 'nodelist.node.' ? `${path}${nodes++}.` : path);
      if (found) return found;
    }
    return null;
  };
  return visit(config, '');
}

function valueProblem(key: string, value: string): string | null {
  if (!key.includes('.') || /[^\w.\-/:]/.test(key))
    return `Can't store key "${key}" into icmap, returned error is CS_ERR_NAME_TOO_LONG`;
  const limit = INTEGER_KEYS.find(([pattern]) => pattern.test(key))?.[1];
  if (limit !== undefined && !(/^\d+$/.test(value) && Number(value) <= limit)) {
    return `Value of key "${key}" is expected to be integer in range (0..${limit}), but "${value}" was given`;
  }
  const choice = CHOICES.find(([pattern]) => pattern.test(key));
  return choice && !choice[1].includes(value) ? choice[2] : null;
}
