/** The file systems besides the machines' own, whether or not they are mounted. */
import { weakMemoize } from '../../../kernel/memoize';
import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import type { PlacedTree } from './files';
import { imagesOf } from './images';

/** By UUID. Of several copies, such as DRBD's or a kernel's cache, the newest counts. */
export const volumesOf = weakMemoize((world: World): ReadonlyMap<string, PlacedTree> => {
  const volumes = new Map<string, PlacedTree & { generation: number }>();
  const offer = (id: string, placed: PlacedTree, generation = 0) => {
    if (generation >= (volumes.get(id)?.generation ?? 0)) volumes.set(id, { ...placed, generation });
  };

  for (const [id, { machine, path, file }] of imagesOf(world)) {
    const prefix = `${path}:`;
    const system = file.image?.system;
    if (system && 'root' in system) offer(id, { tree: system, machine, prefix });

    for (const { content } of file.extents ?? []) {
      if (content.kind === 'system') offer(id, { tree: content.system, machine, prefix });
      if (content.kind === 'filesystem')
        offer(content.signature.uuid, { tree: content.tree, machine, prefix }, content.generation);
    }
  }

  for (const machine of Object.values(world.machines))
    for (const { target, volume: name, path } of machine.mounts ?? []) {
      const volume = entryOf(machine.volumes, name ?? '');
      if (!volume || volume.nfs || path !== '/') continue;

      const { uuid = `${machine.name} ${target}`, generation = 0 } = volume.disk ?? {};
      offer(uuid, { tree: volume, machine, prefix: target }, volume.dirty ? generation + 1 : generation);
    }

  return volumes;
});
