import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { findGroup, findUser } from '../accounts';
import { lookup, makeDirectory, removeDirectory } from '../files';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';

/** The directories that systemd makes for a service, by setting. */
const PARENTS: Readonly<Record<string, string>> = {
  RuntimeDirectory: '/run',
  StateDirectory: '/var/lib',
  CacheDirectory: '/var/cache',
  LogsDirectory: '/var/log',
  ConfigurationDirectory: '/etc',
};

function directoriesOf(machine: Machine, unit: string, definition: UnitDefinition, setting: string): string[] {
  return definition
    .words('Service', setting)
    .map((name) => `${entryOf(PARENTS, setting)}/${expandSpecifiers(name, unit, machine.hostname)}`);
}

/** Makes `RuntimeDirectory=`, `StateDirectory=` and their like, owned by the service's user. */
export function makeServiceDirectories(world: World, machine: Machine, unit: string, definition: UnitDefinition): void {
  for (const setting of Object.keys(PARENTS)) {
    for (const path of directoriesOf(machine, unit, definition, setting)) {
      if (lookup(machine, path)) continue;
      const own = setting === 'ConfigurationDirectory';
      const user = findUser(machine, own ? 'root' : (definition.last('Service', 'User') ?? 'root'));
      const group = own ? undefined : findGroup(machine, definition.last('Service', 'Group') ?? '');
      makeDirectory(machine, path, {
        time: world.epoch + world.now,
        parents: true,
        mode: Number.parseInt(definition.last('Service', `${setting}Mode`) ?? '755', 8),
        uid: user?.uid ?? 0,
        gid: group?.gid ?? user?.gid ?? 0,
      });
    }
  }
}

/** Removes a service's `RuntimeDirectory=` after it stops, unless `RuntimeDirectoryPreserve=` keeps it. */
export function removeRuntimeDirectories(
  world: World,
  machine: Machine,
  unit: string,
  definition: UnitDefinition,
  restarting: boolean,
): void {
  const preserve = definition.last('Service', 'RuntimeDirectoryPreserve') ?? 'no';
  if (preserve === 'restart' ? restarting : definition.flag('Service', 'RuntimeDirectoryPreserve', false)) return;
  for (const path of directoriesOf(machine, unit, definition, 'RuntimeDirectory')) {
    if (lookup(machine, path)?.kind !== 'directory') continue;
    removeDirectory(machine, path, { time: world.epoch + world.now, recursive: true });
  }
}
