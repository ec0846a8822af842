import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { FileError, writeFile } from '../files';
import { holdLogs } from '../held-files';
import { syslogFiles } from '../syslog-config';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';

/**
 * Opens the output files of a unit's process that is not run by the shell: the `StandardOutput=` and `StandardError=`
 * files, and rsyslog's logs. Returns the error if a standard output or error file cannot be opened.
 */
export function openOutputFiles(
  world: World,
  machine: Machine,
  unit: string,
  definition: UnitDefinition,
  pid: number,
): FileError | null {
  const paths = unit === 'rsyslog.service' && machine.mounts ? syslogFiles(machine) : [];
  for (const setting of ['StandardOutput', 'StandardError']) {
    const [, kind, given] = /^(file|append|truncate):(.*)$/.exec(definition.last('Service', setting) ?? '') ?? [];
    if (given === undefined) continue;
    const path = expandSpecifiers(given, unit, machine.hostname);
    try {
      writeFile(machine, path, '', { time: world.epoch + world.now, append: kind !== 'truncate' });
    } catch (error) {
      if (error instanceof FileError) return error;
      throw error;
    }
    paths.push(path);
  }
  if (paths.length > 0) holdLogs(world, machine, pid, paths, 0o600);
  return null;
}
