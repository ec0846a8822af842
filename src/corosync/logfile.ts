/** The daemon's own log file, beside the journal. */

import { look, writeFile } from '../machine/files';
import { localStamp } from '../machine/local-time';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/** Kept of a log file: no simulated logrotate comes by, and every change of a world carries the whole text. */
const LIMIT = 64 * 1024;

/** Appends `Nov 22 11:10:40 [746] node1.example.com corosync notice  [MAIN  ] …`. */
export function appendToLogfile(
  world: World,
  machine: Machine,
  corosync: CorosyncState,
  logfile: string,
  message: string,
): void {
  if (world.discardsLogs) return;
  const directory = look(machine, logfile.replace(/\/[^/]*$/, '') || '/');
  if (directory?.kind !== 'directory') return;
  const time = world.epoch + world.now;
  const { timestamp } = corosync.settings.logging;
  const fraction = timestamp === 'hires' ? `.${String(time % 1000).padStart(3, '0')}` : '';
  const stamp = timestamp === 'off' ? '' : `${localStamp(machine, time)}${fraction} `;
  const line = `${stamp}[${corosync.pid}] ${machine.hostname} corosync ${message}\n`;
  const file = writeFile(machine, logfile, line, { time, append: true });
  if (file.content.length > LIMIT) file.content = file.content.slice(file.content.indexOf('\n', LIMIT / 2) + 1);
}
