/** The configuration map (cmap) of a running corosync, computed from the daemon's state. */

import { isDraft } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import { findGroup } from '../machine/accounts';
import { profileOf } from '../machine/distribution/profile';
import { noticeNotSimulated } from '../machine/support-notice';
import type { CmapValue, CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { groupMembers } from './groups';
import { tallyOf } from './heartbeats';
import { multicastGroup } from './multicast';
import type { CorosyncMachine } from './nodes';
import { requestCancelWaiting } from './services';

export type CmapTable = ReadonlyMap<string, CmapValue>;

const SERVICES = ['cmap', 'cfg', 'cpg', 'quorum', 'pload', 'votequorum', 'mon', 'wd'] as const;
/** Number of message types that each corosync service keeps counters for. Services without counters are omitted. */
const MESSAGE_KINDS: Partial<Record<(typeof SERVICES)[number], number>> = {
  cfg: 5,
  cmap: 1,
  cpg: 7,
  pload: 2,
  votequorum: 4,
};

/** The cmap types of the numeric keys in corosync.conf. All other keys are strings. */
const KEY_TYPES: readonly [RegExp, CmapValue['type']][] = [
  [/^totem\.config_version$/, 'u64'],
  [
    /^totem\.(version|nodeid|threads|token|token_[a-z_]+|hold|consensus|join|send_join|merge|downcheck|fail_recv_const|seqno_unchanged_const|heartbeat_failures_allowed|max_network_delay|window_size|max_messages|miss_count_const|knet_pmtud_interval|knet_mtu|knet_compression_threshold|netmtu)$/,
    'u32',
  ],
  [/^totem\.knet_compression_level$/, 'i32'],
  [/^totem\.interface\.\d+\.(knet_link_priority|ttl)$/, 'u8'],
  [/^totem\.interface\.\d+\.mcastport$/, 'u16'],
  [/^totem\.interface\.\d+\.knet_(ping_interval|ping_timeout|ping_precision|pong_count)$/, 'u32'],
  [/^nodelist\.node\.\d+\.(nodeid|quorum_votes)$/, 'u32'],
  [/^quorum\.(expected_votes|votes|last_man_standing_window|leaving_timeout)$/, 'u32'],
  [/^quorum\.device\.(votes|timeout|sync_timeout)$/, 'u32'],
  [
    /^quorum\.(two_node|wait_for_all|auto_tie_breaker|last_man_standing|allow_downscale|expected_votes_tracking)$/,
    'u8',
  ],
];

/** The cmap keys that clients may not change. */
const READ_ONLY =
  /^(internal_configuration|nodelist|runtime\.(config|services|totem)|system|uidgid\.config)\.|^config\.(totemconfig_)?reload_in_progress$|^totem\.(clear_node_high_bit|cluster_name|crypto_(cipher|hash|model)|ip_version|key|keyfile|netmtu|nodeid|rrp_mode|secauth|threads|transport|version)$|^quorum\.(allow_downscale|auto_tie_breaker(_node)?|expected_votes_tracking|last_man_standing(_window)?|wait_for_all)$/;

/**
 * Caches cmap tables, because fence agents read them at every monitor. `others` holds the inputs that lie outside
 * corosync's state.
 */
const tables = new WeakMap<CorosyncMachine['corosync'], { readonly others: string; readonly table: CmapTable }>();

/** Returns all cmap keys in alphabetical order, including changes made with corosync-cmapctl. */
export function cmapOf(machine: CorosyncMachine): CmapTable {
  if (isDraft(machine)) return buildCmap(machine);
  const others = `${machine.distribution} ${groupMembers(machine).length} ${pacemakerClientGid(machine)}`;
  const known = tables.get(machine.corosync);
  const table = known?.others === others ? known.table : buildCmap(machine);
  tables.set(machine.corosync, { others, table });
  return table;
}

/** The gid of haclient. Pacemaker grants this group access to corosync when it starts. */
const pacemakerClientGid = (machine: CorosyncMachine) =>
  machine.pacemaker === null ? undefined : findGroup(machine, 'haclient')?.gid;

function buildCmap(machine: CorosyncMachine): CmapTable {
  const keys = new Map<string, CmapValue>();
  const put = (key: string, type: CmapValue['type'], value: string | number) =>
    keys.set(key, { type, value: String(value) });
  putConfiguration(machine, put);
  putServices(machine, put);
  putRuntimeConfig(machine.corosync.settings, put);
  putMembers(machine, put);
  if (machine.corosync.reloads > 0) {
    put('config.reload_in_progress', 'u8', 0);
    put('config.reload_status', 'i32', 1);
    put('config.totemconfig_reload_in_progress', 'u8', 0);
  }
  for (const [key, value] of Object.entries(machine.corosync.cmap)) {
    if (value === null) keys.delete(key);
    else keys.set(key, { ...value });
  }
  return sorted(keys);
}

function sorted(keys: ReadonlyMap<string, CmapValue>): CmapTable {
  return new Map([...keys.keys()].sort().map((key) => [key, keys.get(key) as CmapValue]));
}

type Put = (key: string, type: CmapValue['type'], value: string | number) => void;

/** A negative config_version wraps around. */
function storedNumber(type: CmapValue['type'], text: string): string {
  if (!/^-?\d+$/.test(text)) return text;
  return String(type === 'u64' ? BigInt.asUintN(64, BigInt(text)) : BigInt(text));
}

function putConfiguration(machine: CorosyncMachine, put: Put): void {
  const { settings, nodeId, reloads } = machine.corosync;
  for (const { key, value, isText } of settings.entries) {
    const type = isText ? undefined : KEY_TYPES.find(([pattern]) => pattern.test(key))?.[1];
    put(key, type ?? 'str', type ? storedNumber(type, value) : value);
  }
  for (const [position, node] of settings.nodes.entries())
    if (node.nodeId !== 0) put(`nodelist.node.${position}.nodeid`, 'u32', node.nodeId);
  if (settings.transport === 'udp') {
    put('totem.interface.0.mcastaddr', 'str', multicastGroup(settings) ?? '');
    put('totem.interface.0.mcastport', 'u16', settings.totem.interfaces[0]?.port ?? 0);
  }
  const position = settings.nodes.findIndex((node) => node.nodeId === nodeId);
  if (position >= 0) put('nodelist.local_node_pos', 'u32', position);
  if (reloads === 0) {
    const addresses = settings.nodes[position]?.addresses ?? {};
    for (const [number, address] of Object.entries(addresses)) {
      put(`totem.interface.${number}.bindnetaddr`, 'str', address);
    }
  }
  const gid = pacemakerClientGid(machine);
  if (gid !== undefined) put(`uidgid.gid.${gid}`, 'u8', 1);
}

function putServices(machine: CorosyncMachine, put: Put): void {
  const build = profileOf(machine).corosync;
  const { totem, settings } = machine.corosync;
  const groups = groupMembers(machine);
  const formed = totem.counters.operationalEntered;
  for (const [id, name] of SERVICES.entries()) {
    if (!build.watchdog && (name === 'mon' || name === 'wd')) continue;
    if (settings.quorum.provider === null && name === 'votequorum') continue;
    put(`internal_configuration.service.${id}.name`, 'str', `corosync_${name}`);
    put(`internal_configuration.service.${id}.ver`, 'u32', 0);
    put(`runtime.services.${name}.service_id`, 'u16', id);
    for (let kind = 0; kind < (MESSAGE_KINDS[name] ?? 0); kind++) {
      // votequorum and cmap send their messages at each membership change; cpg sends one for each process that joins.
      let sent = 0;
      if (kind === 0 && name === 'votequorum') sent = 2 * formed;
      else if (kind === 0 && name === 'cmap') sent = formed;
      else if (kind === 0 && name === 'cpg') sent = groups.length;
      else if (kind === 5 && name === 'cpg') sent = formed;
      else if (kind === 3 && name === 'cfg') sent = machine.corosync.reloads;
      put(`runtime.services.${name}.${kind}.rx`, 'u64', sent * Math.max(1, totem.members.length));
      put(`runtime.services.${name}.${kind}.tx`, 'u64', sent);
    }
  }
  if (!build.watchdog) return;
  put('resources.watchdog_timeout', 'u32', 6);
  for (const [resource, type, zero] of [
    ['load_15min', 'dbl', '0.000000'],
    ['memory_used', 'i32', '0'],
  ] as const) {
    put(`resources.system.${resource}.current`, type, zero);
    put(`resources.system.${resource}.last_updated`, 'u64', 0);
    put(`resources.system.${resource}.poll_period`, 'u64', 3000);
    put(`resources.system.${resource}.state`, 'str', 'stopped');
  }
}

function putRuntimeConfig(settings: CorosyncSettings, put: Put): void {
  const { totem } = settings;
  const given = (key: string, otherwise: number) =>
    settings.entries.findLast((entry) => entry.key === `totem.${key}`)?.value ?? otherwise;
  const values: [string, string | number][] = [
    ['block_unlisted_ips', 1],
    ['cancel_token_hold_on_retransmit', 0],
    ['consensus', totem.consensus],
    ['downcheck', totem.downcheck],
    ['fail_recv_const', given('fail_recv_const', 2500)],
    ['heartbeat_failures_allowed', given('heartbeat_failures_allowed', 0)],
    ['hold', totem.hold],
    ['join', totem.join],
    ['knet_compression_threshold', given('knet_compression_threshold', 0)],
    ['knet_mtu', given('knet_mtu', 0)],
    ['knet_pmtud_interval', given('knet_pmtud_interval', 30)],
    ['max_messages', given('max_messages', 17)],
    ['max_network_delay', given('max_network_delay', 50)],
    ['merge', totem.merge],
    ['miss_count_const', given('miss_count_const', 5)],
    ['send_join', totem.sendJoin],
    ['seqno_unchanged_const', given('seqno_unchanged_const', 30)],
    ['token', totem.token],
    ['token_retransmit', totem.tokenRetransmit],
    ['token_retransmits_before_loss_const', totem.retransmitsBeforeLoss],
    ['token_warning', totem.tokenWarning],
    ['window_size', given('window_size', 50)],
  ];
  for (const [key, value] of values) put(`runtime.config.totem.${key}`, 'u32', value);
  put('runtime.config.totem.knet_compression_level', 'i32', given('knet_compression_level', 0));
  const model = settings.entries.findLast((entry) => entry.key === 'totem.knet_compression_model')?.value;
  put('runtime.config.totem.knet_compression_model', 'str', model ?? 'none');
  if (settings.transport !== 'knet') return;
  for (const [number, each] of Object.entries(totem.interfaces)) {
    put(`runtime.config.totem.interface.${number}.knet_ping_interval`, 'u32', each.pingInterval);
    put(`runtime.config.totem.interface.${number}.knet_ping_timeout`, 'u32', each.pingTimeout);
  }
}

function putMembers(machine: CorosyncMachine, put: Put): void {
  const { corosync } = machine;
  put('runtime.blackbox.dump_flight_data', 'str', 'no');
  put('runtime.blackbox.dump_state', 'str', 'no');
  put('runtime.force_gather', 'str', 'no');
  for (const [nodeId, known] of Object.entries(corosync.known)) {
    put(`runtime.members.${nodeId}.config_version`, 'u64', known.configVersion);
    put(`runtime.members.${nodeId}.ip`, 'str', known.address);
    put(`runtime.members.${nodeId}.join_count`, 'u32', known.joinCount);
    put(`runtime.members.${nodeId}.status`, 'str', known.status);
  }
  putVotequorumKeys(corosync, put);
}

/** Values of the cmap key `atb_type` for each mode of auto_tie_breaker. */
const TIE_TYPES = { lowest: 1, highest: 2, list: 3 } as const;

function putVotequorumKeys({ quorum, settings, nodeId, reloads }: CorosyncMachine['corosync'], put: Put): void {
  const { provider, autoTieBreaker, autoTieBreakerNode, waitForAll, allowDownscale, device } = settings.quorum;
  if (provider === null) return;
  const key = (name: string, type: CmapValue['type'], value: number) => put(`runtime.votequorum.${name}`, type, value);
  const tie = typeof autoTieBreakerNode === 'string' ? autoTieBreakerNode : 'list';
  if (autoTieBreaker || reloads > 0) key('atb_type', 'u32', autoTieBreaker ? TIE_TYPES[tie] : 0);
  key('ev_barrier', 'u32', quorum.expectedBarrier);
  if (allowDownscale) key('ev_tracking_barrier', 'u32', quorum.expectedBarrier);
  // The lowest and highest node ids are set once the node has been quorate.
  const { ends } = quorum;
  if (ends) {
    key('highest_node_id', 'u32', ends.highest);
    key('lowest_node_id', 'u32', ends.lowest);
  }
  if (device) key('qdevice_can_operate', 'u8', 1);
  key('this_node_id', 'u32', nodeId);
  key('two_node', 'u8', quorum.twoNode ? 1 : 0);
  if (waitForAll) key('wait_for_all_status', 'u8', quorum.waiting ? 1 : 0);
}

const UINT32_MAX = 2 ** 32 - 1;

/** Returns the `stats` map, limited to the knet and Totem counters that are simulated. */
export function statsOf(world: World, machine: CorosyncMachine): CmapTable {
  const { corosync } = machine;
  const keys = new Map<string, CmapValue>();
  const put: Put = (key, type, value) => keys.set(key, { type, value: String(value) });
  put('stats.ipcs.global.active', 'u64', groupMembers(machine).length + 1);
  put('stats.ipcs.global.closed', 'u64', 0);
  for (const [peer, links] of Object.entries(corosync.links)) {
    for (const [number, link] of Object.entries(links)) {
      const prefix = `stats.knet.node${peer}.link${number}.`;
      put(`${prefix}connected`, 'u8', link.connected ? 1 : 0);
      // knet counts the state in which a link begins.
      put(`${prefix}down_count`, 'u32', link.downCount + 1);
      put(`${prefix}enabled`, 'u8', 1);
      put(`${prefix}mtu`, 'u32', link.mtu);
      put(`${prefix}up_count`, 'u32', link.upCount);

      const settings = entryOf(corosync.settings.totem.interfaces, number);
      if (!settings) continue;
      const { sent, answered, totalLatencyMs, extremesMs } = tallyOf(world.now, corosync.startedAt, link, settings);
      put(`${prefix}latency_ave`, 'u32', answered > 0 ? Math.round((1000 * totalLatencyMs) / answered) : 0);
      put(`${prefix}latency_max`, 'u32', Math.round(1000 * (extremesMs?.highest ?? 0)));
      put(`${prefix}latency_min`, 'u32', extremesMs ? Math.round(1000 * extremesMs.lowest) : UINT32_MAX);
      put(`${prefix}latency_samples`, 'u32', Math.round(answered));
      put(`${prefix}rx_pong_packets`, 'u64', Math.round(answered));
      put(`${prefix}tx_ping_packets`, 'u64', Math.round(sent));
    }
  }
  const { counters } = corosync.totem;
  const totem: [string, CmapValue['type'], number][] = [
    ['commit_entered', 'u64', counters.commitEntered],
    ['commit_token_lost', 'u64', counters.commitTokenLost ?? 0],
    ['consensus_timeouts', 'u64', counters.consensusTimeouts],
    ['continuous_gather', 'u32', corosync.totem.state === 'gather' ? 1 : 0],
    ['continuous_sendmsg_failures', 'u32', 0],
    ['firewall_enabled_or_nic_failure', 'u8', 0],
    ['gather_entered', 'u64', counters.gatherEntered],
    ['gather_token_lost', 'u64', 0],
    ['mcast_retx', 'u64', counters.retransmitted ?? 0],
    ['operational_entered', 'u64', counters.operationalEntered],
    ['operational_token_lost', 'u64', counters.operationalTokenLost],
    ['recovery_entered', 'u64', counters.recoveryEntered],
    ['recovery_token_lost', 'u64', 0],
    ['time_since_token_last_received', 'u64', world.now - (corosync.totem.tokenMissingSince ?? world.now)],
  ];
  for (const [key, type, value] of totem) put(`stats.srp.${key}`, type, value);
  return sorted(keys);
}

/** Formats a key and its value as corosync-cmapctl prints them. */
export function formatCmapLine(key: string, { type, value }: CmapValue): string {
  return `${key} (${type}) = ${value}`;
}

const INTEGER = /^([iu])(8|16|32|64)$/;

/** Parses text as a cmap value of the given type. Returns null if the text is invalid for that type. */
export function parseCmapValue(type: string, text: string): CmapValue | null | 'unknown-type' {
  const integer = INTEGER.exec(type);
  if (integer) {
    if (!/^[+-]?\d+$/.test(text)) return null;
    const value = BigInt(text);
    const bits = BigInt(integer[2] ?? '0');
    const signed = integer[1] === 'i';
    const low = signed ? -(1n << (bits - 1n)) : 0n;
    const high = signed ? (1n << (bits - 1n)) - 1n : (1n << bits) - 1n;
    return value < low || value > high ? null : { type: type as CmapValue['type'], value: value.toString() };
  }
  if (type === 'flt' || type === 'dbl') {
    const value = Number(text);
    return text.trim() === '' || Number.isNaN(value) ? null : { type, value: value.toFixed(6) };
  }
  return type === 'str' || type === 'bin' ? { type, value: text } : 'unknown-type';
}

export type CmapError = 'CS_ERR_NOT_EXIST' | 'CS_ERR_ACCESS' | 'CS_ERR_INVALID_PARAM' | 'CS_ERR_NAME_TOO_LONG';

/** Sets a cmap key in the running daemon and applies its side effects. Returns null on success. */
export function setCmapKey(world: World, machine: CorosyncMachine, key: string, value: CmapValue): CmapError | null {
  if (key.length < 3 || key.length > 255) return 'CS_ERR_NAME_TOO_LONG';
  if (!/^[a-zA-Z0-9._\-/:]+$/.test(key)) return 'CS_ERR_INVALID_PARAM';
  if (READ_ONLY.test(key)) return 'CS_ERR_ACCESS';
  setEntry(machine.corosync.cmap, key, value);
  if (/^(logging|totem)\.|^quorum\.(expected_votes$|votes$|two_node$|device\.)/.test(key))
    noticeNotSimulated(world, machine.name, `changing ${key} with corosync-cmapctl`, 'corosync-cfgtool -R');
  if (key === 'quorum.cancel_wait_for_all' && value.value === '1') requestCancelWaiting(world, machine);
  return null;
}

/** Deletes a cmap key from the running daemon. Returns null on success. */
export function deleteCmapKey(machine: CorosyncMachine, key: string): CmapError | null {
  if (READ_ONLY.test(key)) return 'CS_ERR_ACCESS';
  if (!cmapOf(machine).has(key)) return 'CS_ERR_NOT_EXIST';
  setEntry(machine.corosync.cmap, key, null);
  return null;
}

/** Whether a user may connect to corosync. Only root and the haclient group may. */
export function mayUseCorosync(machine: Machine, uid: number, gid: number): boolean {
  return uid === 0 || gid === findGroup(machine, 'haclient')?.gid;
}
