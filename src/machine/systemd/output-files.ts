import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { FileError, writeFile } from '../files';
import { holdLogs } from '../held-files';
import { syslogFiles } from '../syslog-config';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';

/**
 * Opens the files that a unit's process writes to, for one that the shell doesn't run: those of `StandardOutput=` and
 * `StandardError=`, and rsyslog's logs. Returns the error if one of the former can't be opened.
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
