import { entryOf } from '../../kernel/records';
import { mountTable } from '../../storage/mounts';
import type { Observation } from '../judge/observe';
import type { Requirement } from './state';

const isReadOnly = (options = ''): boolean => options.split(',').includes('ro');

/** No file system is read-only unless it is configured so. Neither its usual monitor nor a request for a page would notice. */
export function* mountRequirements({ world, services }: Observation): Iterable<Requirement> {
  for (const { service, holders } of services) {
    const directories = service.primitives.flatMap(({ directory, parameters }) =>
      isReadOnly(parameters.options) ? [] : (directory ?? []),
    );

    for (const subject of directories)
      for (const node of holders) {
        const machine = entryOf(world.machines, node);
        const mount = machine && mountTable(machine).findLast(({ target }) => target === subject);
        yield [!isReadOnly(mount?.options), { kind: 'read-only', subject, node }];
      }
  }
}
