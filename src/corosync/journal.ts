import { logTo } from '../machine/log';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { appendToLogfile } from './logfile';

/** The corosync subsystem that logs a line, shown in brackets in the journal. */
export type Subsystem = 'MAIN' | 'TOTEM' | 'KNET' | 'SERV' | 'QB' | 'WD' | 'QUORUM' | 'VOTEQ' | 'CFG' | 'CMAP';

/** syslog priorities that corosync uses. */
export const PRIORITY = { critical: 2, error: 3, warning: 4, notice: 5, info: 6 } as const;

/** Logs a corosync message such as `[QUORUM] Members[2]: 1 2` to the journal and the log file, as configured. */
export function corosyncLog(
  world: World,
  machine: Machine,
  subsystem: Subsystem,
  text: string,
  priority: keyof typeof PRIORITY = 'notice',
): void {
  logAs(world, machine, machine.corosync, subsystem, text, priority);
}

/** Enough of a daemon to log for it, even if it will never run. */
export type Logger = Pick<CorosyncState, 'pid' | 'settings'>;

export function logAs(
  world: World,
  machine: Machine,
  corosync: Logger | null,
  subsystem: Subsystem,
  text: string,
  priority: keyof typeof PRIORITY,
): void {
  const line = `[${subsystem.padEnd(6)}] ${text}`;
  const message = `  ${line}`;
  if (corosync !== null) {
    const { logging } = corosync.settings;
    const own = logging.subsystems?.find(({ name }) => name === subsystem) ?? logging;
    const passes = (threshold: number = PRIORITY.info) => PRIORITY[priority] <= threshold;
    if (own.toLogfile && own.logfile !== null && passes(own.logfilePriority))
      appendToLogfile(world, machine, corosync, own.logfile, `${priority.padEnd(7)} ${line}`);
    if (!own.toSyslog || !passes(own.syslogPriority)) return;
  }
  logToJournal(world, machine, message, corosync?.pid ?? null, priority);
}

/** Logs a line to the journal without a subsystem, as corosync does before its logging is set up. */
export function logToJournal(
  world: World,
  machine: Machine,
  message: string,
  pid: number | null,
  priority: keyof typeof PRIORITY = 'error',
): void {
  logTo(world, machine, {
    identifier: 'corosync',
    pid,
    unit: 'corosync.service',
    priority: PRIORITY[priority],
    message,
  });
}
