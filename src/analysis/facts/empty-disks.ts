import { hypervisorOf } from '../../machine/domain';
import { readMedium } from '../../storage/medium';
import type { FileTree } from '../../world/file';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

const hasFiles = ({ root }: FileTree): boolean => Object.keys(root.entries).some((name) => name !== 'lost+found');

/** Whether no file system on a machine's added disks has files. The machine may be off. */
export function hasEmptyDisks(world: World, machine: Machine): boolean {
  const host = hypervisorOf(world) ?? machine;
  const extents = Object.values(machine.disks ?? {}).flatMap(({ source }) => readMedium(host, source) ?? []);
  const stored = extents.flatMap(({ content }) => (content.kind === 'filesystem' ? content.tree : []));

  // What was just written may be only in the cache so far.
  const mounted = Object.values(machine.volumes ?? {}).filter(({ disk }) => disk);

  return ![...stored, ...mounted].some(hasFiles);
}
