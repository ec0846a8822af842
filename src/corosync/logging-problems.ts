import { lookup, normalizePath, parentPath } from '../machine/files';
import type { LoggingSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import { type ConfigSection, type CorosyncConfig, lastValue, sectionsOf } from './config';

const SWITCH = ['on', 'off'];
const YES_NO = ['yes', 'no', ...SWITCH];
const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'error', 'warning', 'notice', 'info', 'debug'];
const FACILITIES = [
  'auth',
  'authpriv',
  'cron',
  'daemon',
  'ftp',
  'kern',
  'lpr',
  'mail',
  'news',
  'syslog',
  'user',
  'uucp',
];

/** The allowed values of each `logging` option, and the error message for other values. */
const OPTIONS: Readonly<Record<string, readonly [allowed: readonly string[], complaint?: string]>> = {
  timestamp: [[...SWITCH, 'hires']],
  fileline: [SWITCH],
  function_name: [SWITCH],
  blackbox: [SWITCH],
  debug: [[...SWITCH, 'trace']],
  to_logfile: [YES_NO],
  to_stderr: [YES_NO],
  to_syslog: [YES_NO],
  syslog_facility: [
    [...FACILITIES, ...Array.from({ length: 8 }, (_, at) => `local${at}`)],
    'unknown syslog facility specified.',
  ],
  syslog_priority: [PRIORITIES, 'unknown syslog priority specified.'],
  logfile_priority: [PRIORITIES, 'unknown logfile priority specified.'],
};

/** Returns the first error in the `logging` section of corosync.conf, or null if there is none. */
export function loggingProblem(config: CorosyncConfig): string | null {
  for (const logging of sectionsOf(config, 'logging'))
    for (const section of [logging, ...sectionsOf(logging, 'logger_subsys')]) {
      const found = wrongOption(section);
      if (found !== null) return `parse error in config: ${found}`;
    }
  return null;
}

function wrongOption(section: ConfigSection): string | null {
  for (const [name, [allowed, complaint]] of Object.entries(OPTIONS)) {
    const value = lastValue(section, name);
    // The names of syslog's priorities and facilities may be in capitals.
    if (value !== undefined && !allowed.includes(complaint ? value.toLowerCase() : value))
      return complaint ?? `unknown value for ${name}.`;
  }
  return null;
}

export function logfileProblem(machine: Machine, { toLogfile, logfile }: LoggingSettings): string | null {
  if (!toLogfile || !logfile) return null;

  const path = normalizePath(logfile, '/');
  const isFolder = (each: string) => lookup(machine, each)?.kind === 'directory';
  if (isFolder(parentPath(path)) && !isFolder(path)) return null;

  const reason = isFolder(path) ? 'Is a directory (21)' : 'No such file or directory (2)';
  return `parse error in config: Can't open logfile '${logfile}' for reason: ${reason}.`;
}
