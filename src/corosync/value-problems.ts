/** The checks that corosync's parser applies to each value of corosync.conf. */
import { findGroup, findUser } from '../machine/accounts';
import type { Machine } from '../world/machine';

/** Patterns of the keys that take a non-negative integer, each with its maximum value. */
const INTEGER_KEYS: readonly [RegExp, number][] = [
  [
    /^totem\.(version|token|token_warning|token_coefficient|token_retransmit|token_retransmits_before_loss_const|hold|consensus|join|send_join|merge|downcheck|fail_recv_const|seqno_unchanged_const|heartbeat_failures_allowed|max_network_delay|window_size|max_messages|miss_count_const|knet_pmtud_interval|knet_mtu|knet_compression_threshold|netmtu|nodeid|threads)$/,
    4294967295,
  ],
  [
    /^quorum\.(expected_votes|votes|last_man_standing_window|leaving_timeout|device\.(votes|timeout|sync_timeout))$/,
    4294967295,
  ],
  [/^quorum\.(two_node|wait_for_all|auto_tie_breaker|last_man_standing|allow_downscale|expected_votes_tracking)$/, 255],
  [/^totem\.interface\.(linknumber|ttl|knet_link_priority)$/, 255],
  [/^totem\.interface\.mcastport$/, 65535],
  [/^nodelist\.node\.\d+\.(nodeid|quorum_votes)$/, 4294967295],
  [/^totem\.interface\.(knet_ping_precision|knet_ping_interval|knet_ping_timeout|knet_pong_count)$/, 4294967295],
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

/** Returns the parser's error for the value of a whole key such as `totem.token`, or null. */
export function valueProblem(machine: Machine, key: string, value: string): string | null {
  if (key.length < 3 || /[^\w.\-/:]/.test(key))
    return `Can't store key "${key}" into icmap, returned error is CS_ERR_NAME_TOO_LONG`;
  if (key.startsWith('uidgid.')) return grantProblem(machine, key, value);

  const limit = INTEGER_KEYS.find(([pattern]) => pattern.test(key))?.[1];
  if (limit !== undefined && !(/^\d+$/.test(value) && Number(value) <= limit)) {
    return `Value of key "${key}" is expected to be integer in range (0..${limit}), but "${value}" was given`;
  }
  if (key === 'totem.knet_compression_level' && !/^-?\d+$/.test(value))
    return `Value of key "${key}" is expected to be integer in range (-2147483648..2147483647), but "${value}" was given`;

  const choice = CHOICES.find(([pattern]) => pattern.test(key));
  return choice && !choice[1].includes(value) ? choice[2] : null;
}

function grantProblem(machine: Machine, key: string, name: string): string | null {
  const missing = (kind: string, file: string) =>
    /^\d+$/.test(name) ? null : `The '${name}' ${kind} is not found in ${file}, please read the documentation.`;

  if (key === 'uidgid.uid') return findUser(machine, name) ? null : missing('user', '/etc/passwd');
  if (key === 'uidgid.gid') return findGroup(machine, name) ? null : missing('group', '/etc/group');
  return 'uidgid: Only uid and gid are allowed items';
}
