import { machineZone } from '../../../machine/localtime';
import { strftimeExtended } from '../../../machine/strftime';
import type { Process } from '../../../shell/process';

/** The time zone of a process: TZ, else the machine's. */
export function timeZone(process: Pick<Process, 'env' | 'machine'>): string {
  return process.env.TZ ? process.env.TZ.replace(/^:/, '') : machineZone(process.machine);
}

/** A Unix time (ms) in `date`'s format language, in the process's time zone. */
export function formatDate(process: Pick<Process, 'env' | 'machine'>, time: number, format: string): string {
  return strftimeExtended(format, time, timeZone(process));
}
