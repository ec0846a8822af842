import { mountAt } from '../../servers/clients/files';
import { ioFailure, placeOf } from '../../storage/io';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Service } from './services';

/** A directory that a service is meant to write to, and whose disk answers writes with a reservation conflict. */
export function refusedDirectory(world: World, machine: Machine, { primitives }: Service): string | undefined {
  return primitives
    .flatMap(({ directory, parameters }) => (parameters.options?.split(',').includes('ro') ? [] : (directory ?? [])))
    .find((directory) => {
      const mount = mountAt(machine, directory);
      return mount?.volume.disk && ioFailure(placeOf(world, machine, mount.device), 'write') === 'EBADE';
    });
}
