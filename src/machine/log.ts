import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/**
 * The maximum number of journal entries per machine. When it is exceeded the oldest fifth is dropped, so that appending
 * stays cheap.
 */
export const LOG_LIMIT = 4000;

export interface LogMessage {
  /** syslog identifier. */
  identifier: string;
  /** The syslog priority, from 0 (emergency) to 7 (debug). Defaults to 6 (info). */
  priority?: number;
  message: string;
  facility?: string;
  unit?: string | null;
  pid?: number | null;
}

/** Appends to the machine's journal. A text of several lines becomes one entry, as journald keeps it. */
export function log(world: World, machineName: string, entry: LogMessage): void {
  const machine = world.machines[machineName];
  if (machine) logTo(world, machine, entry);
}

/** Appends to the journal like `log`, but takes the machine itself instead of its name. */
export function logTo(world: World, machine: Machine, entry: LogMessage): void {
  if (world.discardsLogs) return;
  machine.log.push({
    time: world.now,
    priority: entry.priority ?? 6,
    identifier: entry.identifier,
    ...(entry.facility !== undefined && { facility: entry.facility }),
    pid: entry.pid ?? null,
    unit: entry.unit ?? null,
    message: entry.message,
    hostname: machine.hostname,
    boot: machine.boot,
  });
  if (machine.log.length > LOG_LIMIT) machine.log.splice(0, LOG_LIMIT / 5);
}

/** Writes a kernel message, which appears in both dmesg and the journal. */
export function kernelLog(world: World, machineName: string, message: string, priority = 6): void {
  log(world, machineName, { identifier: 'kernel', priority, message });
}

/** Writes a journal message from systemd about a unit. */
export function systemdLog(world: World, machine: Machine, unit: string | null, message: string, priority = 6): void {
  logTo(world, machine, { identifier: 'systemd', pid: 1, unit, message, priority });
}
