import { record } from '../kernel/history';
import { entryOf } from '../kernel/records';
import { notSimulated, type Setting, type SupportTable, unsimulatedAmong } from '../kernel/support';
import type { World } from '../world/world';
import { log } from './log';

const IDENTIFIER = 'quorate';

/**
 * Reports that a stored setting has no effect here, in the machine's journal, at the next prompt and in the page. `what` names the setting
 * and its place: `PCMK_ipc_type in /etc/sysconfig/pacemaker`. Repeats during one boot are dropped, so call it whenever
 * the setting is read.
 */
export function noticeNotSimulated(world: World, machineName: string, what: string, alternative?: string): void {
  const machine = world.machines[machineName];
  if (!machine) return;
  const message = notSimulated(what, alternative);
  if (machine.notices?.boot !== machine.boot) machine.notices = { boot: machine.boot, settings: [] };
  if (machine.notices.settings.includes(what)) return;
  machine.notices.settings.push(what);
  log(world, machineName, { identifier: IDENTIFIER, priority: 4, message });
  // Restore the current cause, so that the history does not attribute the caller's next action to this notice.
  const { cause } = world;
  record(world, 'setting.not-simulated', machineName, { what, ...(alternative === undefined ? {} : { alternative }) });
  world.cause = cause;
}

/** Reports each of the settings that the table declares as not simulated. `place` says where they are stored. */
export function noticeSettings(
  world: World,
  machineName: string,
  table: SupportTable,
  settings: Iterable<Setting>,
  place: string,
): void {
  for (const name of unsimulatedAmong(table, settings))
    noticeNotSimulated(world, machineName, `${name} in ${place}`, entryOf(table.alternatives, name));
}
