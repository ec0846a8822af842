/** Validates corosync.conf before the daemon starts, with corosync's own error messages. */
import { normalizePath, readFileIfThere } from '../machine/files';
import { interfacesOf } from '../network/interfaces';
import { resolveHost } from '../network/resolve';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import {
  COROSYNC_CONF,
  type ConfigSection,
  ConfigSyntaxError,
  type CorosyncConfig,
  lastValue,
  parseCorosyncConf,
  sectionsOf,
  valueUnder,
} from './config';
import { loggingProblem } from './logging-problems';
import { effectiveSettings, linkNumbers } from './settings';

export const AUTHKEY = '/etc/corosync/authkey';

/** corosync's exit status for all configuration errors except those in the `logging` section. */
export const CONFIG_EXIT_STATUS = 8;
const LOGGING_EXIT_STATUS = 7;

/** An error that makes corosync.conf unusable. */
export interface ConfigProblem {
  /**
   * A `file` error is printed before logging is set up. A `totem` error is logged by [MAIN], followed by an exit
   * message.
   */
  kind: 'file' | 'totem';
  message: string;
  /** The source location in corosync's exit message; null if corosync exits without that message. */
  exitsAt: string | null;
  /** corosync's exit status for this error. */
  status: number;
}

export type LoadedConfig =
  | { kind: 'ok'; config: CorosyncConfig; settings: CorosyncSettings; localNode: CorosyncNode; key: string | null }
  | { kind: 'problem'; problem: ConfigProblem };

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
  [/^nodelist\.node\.(nodeid|quorum_votes)$/, 4294967295],
  [
    /^totem\.interface\.(linknumber|knet_link_priority|knet_ping_interval|knet_ping_timeout|knet_pong_count)$/,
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
];

/** Reads and checks the configuration of a machine as its daemon does at start (and `corosync -t`). */
export function loadConfig(world: World, machine: Machine, path = COROSYNC_CONF, folder = '/'): LoadedConfig {
  return load(world, machine, path, folder);
}

/** Reads and checks corosync.conf for a reload, in which the running daemon keeps its current transport. */
export function reloadConfig(world: World, machine: Machine): LoadedConfig {
  return load(world, machine, COROSYNC_CONF, '/', machine.corosync?.settings.transport);
}

function load(
  world: World,
  machine: Machine,
  path: string,
  folder: string,
  transport?: CorosyncSettings['transport'],
): LoadedConfig {
  const text = readFileIfThere(machine, normalizePath(path, folder));
  const fail = (
    kind: ConfigProblem['kind'],
    message: string,
    exitsAt: string | null,
    status = CONFIG_EXIT_STATUS,
  ): LoadedConfig => ({ kind: 'problem', problem: { kind, message, exitsAt, status } });
  if (text === undefined) return fail('file', `Can't read file ${path}: No such file or directory`, null);
  let config: CorosyncConfig;
  try {
    config = parseCorosyncConf(text);
  } catch (error) {
    if (!(error instanceof ConfigSyntaxError)) throw error;
    return fail('file', `parser error: ${path}:${error.line}: ${error.message}`, null);
  }
  const bad = badValue(config);
  if (bad !== null)
    return fail('file', `parser error: ${path}:${lineOf(text, bad.key, bad.value)}: ${bad.message}`, null);
  const logging = loggingProblem(config);
  if (logging !== null) return fail('file', logging, null, LOGGING_EXIT_STATUS);
  const settings = effectiveSettings(config);
  const early = readProblem(world, machine, config, settings);
  if (early !== null) return fail('totem', early, 'main.c:1417');
  const late = semanticProblem(world, machine, config, settings);
  if (late !== null) return fail('totem', late, 'main.c:1445');
  const localNode = findLocalNode(world, machine, settings) as CorosyncNode;
  const encrypted = settings.crypto.cipher !== 'none' || settings.crypto.hash !== 'none';
  if (encrypted && (transport ?? settings.transport) !== 'knet') {
    const message = 'parse error in config: crypto_cipher & crypto_hash are only valid for the Knet transport.';
    return fail('totem', message, 'main.c:1445');
  }
  const key = encrypted ? digest(readFileIfThere(machine, AUTHKEY) ?? '') : null;
  return { kind: 'ok', config, settings, localNode, key };
}

interface BadValue {
  key: string;
  value: string;
  message: string;
}

function badValue(config: CorosyncConfig): BadValue | null {
  const visit = (section: ConfigSection, prefix: string): BadValue | null => {
    for (const [name, value] of section.values) {
      const key = `${prefix}${name}`;
      const message = valueProblem(key, value);
      if (message !== null) return { key: name, value, message };
    }
    for (const child of section.sections) {
      const found = visit(child, `${prefix}${child.name}.`);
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

function lineOf(text: string, key: string, value: string): number {
  const lines = text.split('\n').map((line) => line.trimEnd());
  return lines.findIndex((line) => line.includes(key) && line.endsWith(value) && line.includes(':')) + 1;
}

/** Returns the first error that corosync finds while reading the `totem` section, or null. */
function readProblem(
  world: World,
  machine: Machine,
  config: CorosyncConfig,
  settings: CorosyncSettings,
): string | null {
  const transport = valueUnder(config, ['totem'], 'transport');
  if (transport !== undefined && !['udp', 'udpu', 'knet'].includes(transport)) {
    return 'Invalid transport type. Should be udpu, udp or knet';
  }
  for (const node of settings.nodes) {
    for (const address of Object.values(node.addresses)) {
      if (resolveHost(world, machine.name, address).length === 0) return `failed to parse node address '${address}'`;
    }
  }
  const local = findLocalNode(world, machine, settings);
  if (local && local.nodeId === 0 && settings.transport === 'knet') {
    return 'Knet requires an explicit nodeid for the local node';
  }
  const { cipher, hash } = settings.crypto;
  if (cipher !== 'none' && hash === 'none') return 'crypto_cipher requires crypto_hash with value other than none';
  if ((cipher !== 'none' || hash !== 'none') && readFileIfThere(machine, AUTHKEY) === undefined) {
    return `Could not open ${AUTHKEY}: No such file or directory`;
  }
  return null;
}

/** Returns the first error that corosync finds when validating the complete configuration, or null. */
function semanticProblem(
  world: World,
  machine: Machine,
  config: CorosyncConfig,
  settings: CorosyncSettings,
): string | null {
  const hasLinks = linkNumbers(settings).length > 0 || bindsInterface(config);
  if (!hasLinks) return 'parse error in config: No interfaces defined';
  const twice = settings.nodes.find(
    (node, index) => node.nodeId !== 0 && settings.nodes.findIndex((each) => each.nodeId === node.nodeId) < index,
  );
  if (twice) return `Nodeid ${twice.nodeId} appears twice in corosync.conf`;
  if (findLocalNode(world, machine, settings) === null) {
    return 'parse error in config: No valid name found for local host';
  }
  const links = linkProblem(config, settings);
  if (links !== null) return `parse error in config: ${links}`;
  if (valueUnder(config, ['totem'], 'version') !== '2') {
    return 'parse error in config: This totem parser can only parse version 2 configurations.';
  }
  const { token, tokenWarning, consensus, join } = settings.totem;
  if (token < 30) {
    return `parse error in config: The token timeout parameter (${token} ms) may not be less than (30 ms).`;
  }
  if (tokenWarning > 100) {
    return `parse error in config: The token warning parameter (${tokenWarning}%) must be between 0 (disabled) and 100.`;
  }
  const short = shortTimeout(settings);
  if (short !== null) return `parse error in config: The ${short}`;
  if (consensus < join) {
    return `parse error in config: The consensus timeout parameter (${consensus} ms) may not be less than join timeout (${join} ms).`;
  }
  const mode = valueUnder(config, ['totem'], 'link_mode');
  if (mode !== undefined && !['active', 'passive', 'rr'].includes(mode)) {
    return `parse error in config: The Knet link mode "${mode}" specified is invalid.  It must be active, passive or rr.`;
  }
  return null;
}

/** Whether links are configured in the legacy way, with `bindnetaddr`. */
function bindsInterface(config: CorosyncConfig): boolean {
  return valueUnder(config, ['totem', 'interface'], 'bindnetaddr') !== undefined;
}

/** Returns the first error in a multi-link configuration, or null. */
function linkProblem(config: CorosyncConfig, settings: CorosyncSettings): string | null {
  const counts = new Set(settings.nodes.map((node) => Object.keys(node.addresses).length));
  if (counts.size > 1) return 'Not all nodes have the same number of links';
  const links = linkNumbers(settings).length;
  if (links < 2) return null;
  const nodes = sectionsOf(config, 'nodelist').flatMap((list) => sectionsOf(list, 'node'));
  if (nodes.some((node) => lastValue(node, 'name') === undefined))
    return "for a multi-link configuration, all nodes must have a 'name' attribute";
  return settings.transport === 'knet' ? null : `${links} is too many configured interfaces for non-Knet transport.`;
}

/** Returns warnings about settings that corosync accepts but discourages. */
export function configWarnings(config: CorosyncConfig): string[] {
  if (!bindsInterface(config) || sectionsOf(config, 'nodelist').length === 0) return [];
  return [
    'interface section bindnetaddr is used together with nodelist. Nodelist one is going to be used.',
    'Please migrate config file to nodelist.',
  ];
}

/** Returns the error for the first Totem timeout below its minimum, in the order in which corosync checks them. */
function shortTimeout({ totem }: CorosyncSettings): string | null {
  const least: readonly [string, number, number][] = [
    ['token retransmit', totem.tokenRetransmit, 30],
    ['token hold', totem.hold, 14],
    ['join', totem.join, 30],
    ['consensus', totem.consensus, 30],
    ['merge', totem.merge, 30],
    ['downcheck', totem.downcheck, 30],
  ];
  const found = least.find(([, value, limit]) => value < limit);
  return found ? `${found[0]} timeout parameter (${found[1]} ms) may not be less than (${found[2]} ms).` : null;
}

/** Finds this machine in the nodelist, by looking for a node with a local address. */
function findLocalNode(world: World, machine: Machine, settings: CorosyncSettings): CorosyncNode | null {
  const own = new Set(['::1']);
  for (const nic of interfacesOf(world, machine)) for (const { address } of nic.addresses) own.add(address);
  return (
    settings.nodes.find((node) =>
      Object.values(node.addresses).some((name) =>
        resolveHost(world, machine.name, name).some((address) => own.has(address) || address.startsWith('127.')),
      ),
    ) ?? null
  );
}

/** An FNV-1a hash, which is sufficient for comparing authkeys. */
function digest(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193) >>> 0;
  return `${hash.toString(16).padStart(8, '0')}-${text.length}`;
}
