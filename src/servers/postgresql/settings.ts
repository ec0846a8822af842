import { entryOf } from '../../kernel/records';
import { isUnsimulated, namesIn, notSimulated, type SupportTable } from '../../kernel/support';
import realNames from './directives.probed.json' with { type: 'json' };
import { SOCKET_DIRECTORY } from './paths';
import { parseStandbyNames } from './standby-names';

export const DEFAULTS: Readonly<Record<string, string>> = {
  archive_command: '',
  archive_mode: 'off',
  client_encoding: 'UTF8',
  cluster_name: '',
  default_transaction_read_only: 'off',
  fsync: 'on',
  full_page_writes: 'on',
  hot_standby: 'on',
  hot_standby_feedback: 'off',
  listen_addresses: 'localhost',
  log_directory: 'log',
  logging_collector: 'off',
  max_connections: '100',
  max_replication_slots: '10',
  max_slot_wal_keep_size: '-1',
  max_wal_senders: '10',
  port: '5432',
  primary_conninfo: '',
  primary_slot_name: '',
  promote_trigger_file: '',
  recovery_min_apply_delay: '0',
  recovery_target_timeline: 'latest',
  restart_after_crash: 'on',
  restore_command: '',
  shared_buffers: '128MB',
  synchronous_commit: 'on',
  synchronous_standby_names: '',
  unix_socket_directories: `${SOCKET_DIRECTORY}, /tmp`,
  wal_keep_size: '0',
  wal_level: 'replica',
  wal_log_hints: 'off',
  wal_receiver_status_interval: '10s',
  wal_receiver_timeout: '1min',
  wal_retrieve_retry_interval: '5s',
  wal_sender_timeout: '1min',
  work_mem: '4MB',
};

/** PostgreSQL 13 has these too. */
const OF_VERSION_13 = 'operator_precedence_warning stats_temp_directory vacuum_cleanup_index_scale_factor';

const REAL = new Set(namesIn(`${realNames} ${OF_VERSION_13}`));

/** The real settings that are stored without a warning, beside those with a default. */
const OTHER_SETTINGS =
  /^(timezone|datestyle|search_path|password_encryption|application_name|data_directory|standard_conforming_strings|ssl|autovacuum|recovery_end_command|recovery_target(_(lsn|name|time|xid|action|inclusive))?)$|^(max|min|log|wal|lc|ssl|archive|checkpoint|autovacuum|default|effective|maintenance|dynamic|client|tcp|track|enable|shared)_|_(timeout|file|cost)$/;

export const isSetting = (name: string) => REAL.has(name);

const isUnread = (name: string) => !Object.hasOwn(DEFAULTS, name) && !OTHER_SETTINGS.test(name);

export const NEED_RESTART = namesIn(`listen_addresses port unix_socket_directories max_connections shared_buffers
  wal_level wal_log_hints max_wal_senders max_replication_slots hot_standby archive_mode cluster_name`);

export const needsReload = (name: string) =>
  /^(synchronous_standby|primary|archive|restore|recovery|promote|wal_keep|wal_receiver)_/.test(name);

const SUPPORT: SupportTable = {
  unsimulated: `recovery_target recovery_target_lsn recovery_target_name recovery_target_time recovery_target_xid
    recovery_target_timeline=latest recovery_end_command archive_cleanup_command archive_library archive_timeout=0 fsync=on`,
};

/** A message for each setting that would have an effect that the simulation lacks. */
export function unsimulatedIn(settings: Readonly<Record<string, string>>): string[] {
  return Object.entries(settings)
    .filter(
      ([name, value]) =>
        isUnread(name) || isUnsimulated(SUPPORT, name, value) || (name === 'archive_mode' && value === 'always'),
    )
    .map(([name, value]) => notSimulated(`${name} = '${value}'`));
}

const CHOICES: Readonly<Record<string, readonly string[]>> = {
  archive_mode: ['always', 'on', 'off'],
  password_encryption: ['md5', 'scram-sha-256'],
  synchronous_commit: ['local', 'remote_write', 'remote_apply', 'on', 'off'],
  wal_level: ['minimal', 'replica', 'logical'],
};
const MILLISECONDS = { us: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000, d: 86_400_000 };
const MEGABYTES = { B: 2 ** -20, kB: 2 ** -10, MB: 1, GB: 2 ** 10, TB: 2 ** 20 };
const UNITS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  max_connections: {},
  max_replication_slots: {},
  max_slot_wal_keep_size: MEGABYTES,
  max_wal_senders: {},
  recovery_min_apply_delay: MILLISECONDS,
  wal_keep_size: MEGABYTES,
  wal_receiver_timeout: MILLISECONDS,
  wal_retrieve_retry_interval: MILLISECONDS,
  wal_sender_timeout: MILLISECONDS,
};
const RANGES: Readonly<Record<string, readonly [least: number, most: number]>> = {
  max_connections: [1, 262_143],
  max_replication_slots: [0, 262_143],
  max_wal_senders: [0, 262_143],
  port: [1, 65_535],
};
const INT_MAX = 2 ** 31 - 1;

/** A numeric setting in its base unit; NaN if it is invalid. */
export function amountOf(name: string, value: string): number {
  const [, amount, unit] = /^(-?[\d.]+) *([a-z]*)$/i.exec(value) ?? [];
  return Math.round(Number(amount) * (unit ? Number(entryOf(entryOf(UNITS, name), unit)) : 1));
}

const isSwitch = (name: string) => /^(on|off)$/.test(entryOf(DEFAULTS, name) ?? '');

/** A value as SHOW prints it. */
export function canonical(name: string, value: string): string {
  const word = value.toLowerCase();
  if (name === 'wal_level') return word.replace(/^(archive|hot_standby)$/, 'replica');
  if (name === 'password_encryption') return word.replace(/^(on|true|yes|1)$/, 'md5');
  if (isSwitch(name)) return word.replace(/^(t|true|y|yes|1)$/, 'on').replace(/^(f|false|n|no|0)$/, 'off');
  const amount = amountOf(name, value);
  const unit = Object.entries(entryOf(UNITS, name) ?? {}).findLast(([, size]) => amount > 0 && amount % size === 0);
  return unit ? `${amount / unit[1]}${unit[0]}` : value;
}

/** Why a setting can't have this value. */
export function problemWith(name: string, value: string): string | undefined {
  const invalid = `invalid value for parameter "${name}": "${value}"`;
  const choices = entryOf(CHOICES, name);
  if (choices)
    return choices.includes(canonical(name, value))
      ? undefined
      : `${invalid}\nHINT:  Available values: ${choices.join(', ')}.`;
  if (isSwitch(name) && !/^(on|off)$/.test(canonical(name, value)))
    return `parameter "${name}" requires a Boolean value`;
  const syntaxError = name === 'synchronous_standby_names' && parseStandbyNames(value).error;
  if (syntaxError) return `${invalid}\nDETAIL:  ${syntaxError}`;

  const [least = Number.NaN, most = Number.NaN] = entryOf(RANGES, name) ?? [];
  if (Number(value) < least || Number(value) > most)
    return `${value} is outside the valid range for parameter "${name}" (${least} .. ${most})`;

  const units = entryOf(UNITS, name);
  if (!units || Math.abs(amountOf(name, value)) <= INT_MAX) return undefined;
  const names = Object.keys(units).map((unit) => `"${unit}"`);
  return names.length > 0 && /^\d/.test(value)
    ? `${invalid}\nHINT:  Valid units for this parameter are ${names.slice(0, -1).join(', ')}, and ${names.at(-1)}.`
    : invalid;
}

/** Why a server can't start with these settings together. */
export function conflictIn(settings: Readonly<Record<string, string>>): string | undefined {
  if (settings.wal_level !== 'minimal') return undefined;
  if (settings.archive_mode !== 'off') return 'WAL archival cannot be enabled when wal_level is "minimal"';
  return settings.max_wal_senders === '0'
    ? undefined
    : 'WAL streaming (max_wal_senders > 0) requires wal_level "replica" or "logical"';
}
