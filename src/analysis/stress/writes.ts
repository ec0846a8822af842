/** A client that writes to the services' file systems during a scenario, so that the judge has something to miss. */

import { entryOf } from '../../kernel/records';
import { FileError, volumeAt, writeFile } from '../../machine/files';
import { writeBack } from '../../storage/cache';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Service } from '../judge/services';

/** Writes and syncs a file in each file system of a service. Returns the paths of those that the disk confirmed. */
export function writeTo(draft: World, name: string, { primitives }: Service): string[] {
  const machine = entryOf(draft.machines, name) as Machine;
  return primitives.flatMap(({ directory }) => {
    const volume = directory === undefined ? undefined : volumeAt(machine, directory);
    const device = Object.entries(machine.volumes ?? {}).find(([, { id }]) => id === volume?.id)?.[0];
    if (!volume?.disk || device === undefined) return [];
    const path = `${directory}/.stress-${draft.now}-${name}`;
    try {
      writeFile(machine, path, '', { time: draft.epoch + draft.now });
    } catch (error) {
      // A read-only or full file system refuses the write, so nothing was promised.
      if (error instanceof FileError) return [];
      throw error;
    }
    return writeBack({ world: draft, machine, device }) === undefined ? [path] : [];
  });
}
