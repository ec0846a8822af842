import { placeOf, readRange } from '../../storage/io';
import { readMedium, WHOLE } from '../../storage/medium';
import type { Backstore } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { Extent } from '../../world/medium';
import type { World } from '../../world/world';

function extentsOf(world: World, machine: Machine, { extents, device, path }: Backstore): readonly Extent[] {
  if (device !== undefined) return readRange(placeOf(world, machine, device), WHOLE);
  return (path === undefined ? extents : readMedium(machine, path)) ?? [];
}

/** A label that neither the disk nor a partition begins with is out of every machine's reach. */
function groupsIn(extents: readonly Extent[]): string[] {
  const table = extents.find(({ offset }) => offset === 0)?.content;
  const starts = table?.kind === 'partitions' ? table.partitions.map(({ start }) => start) : [0];

  return extents.flatMap(({ offset, content }) =>
    content.kind === 'pv' && content.vg && starts.includes(offset) ? content.vg.name : [],
  );
}

/** The names of the volume groups on an iSCSI target's disks, whether or not any machine's LVM sees them. */
export const servedGroups = (world: World, target: Machine): string[] =>
  (target.lio?.backstores ?? []).flatMap((backstore) => groupsIn(extentsOf(world, target, backstore)));
