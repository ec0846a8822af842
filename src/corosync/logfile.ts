/** Writes corosync's own log file, which is kept in addition to the journal. */

import { peekInode } from '../machine/files';
import { localStamp } from '../machine/local-time';
import { writeOrDrop } from '../storage/full-disk';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/** Maximum size of the log file. logrotate is not simulated, and each change to the world copies the whole text. */
const LIMIT = 64 * 1024;

/** Appends a line such as `Nov 22 11:10:40 [746] node1.example.com corosync notice [MAIN  ] …` to the log file. */
export function appendToLogfile(
  world: World,
  machine: Machine,
  corosync: Pick<CorosyncState, 'pid' | 'settings'>,
  logfile: string,
  message: string,
): void {
  if (world.discardsLogs) return;
  const directory = peekInode(machine, logfile.replace(/\/[^/]*$/, '') || '/');
  if (directory?.kind !== 'directory') return;
  const time = world.epoch + world.now;
  const { timestamp } = corosync.settings.logging;
  const fraction = timestamp === 'hires' ? `.${String(time % 1000).padStart(3, '0')}` : '';
  const stamp = timestamp === 'off' ? '' : `${localStamp(machine, time)}${fraction} `;
  const line = `${stamp}[${corosync.pid}] ${machine.hostname} corosync ${message}\n`;
  const file = writeOrDrop(machine, logfile, line, { time, append: true });
  if (file.content.length > LIMIT) file.content = file.content.slice(file.content.indexOf('\n', LIMIT / 2) + 1);
}
