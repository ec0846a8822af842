/** The disks on which the picture draws a file of orders. */
import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { DataCopy } from '../../world/orders';
import type { World } from '../../world/world';
import { copiesBelow, copiesOf, openDisk } from '../orders/copies';
import { type OrderFile, replicasOf } from './order-files';

/** A LUN that its target mirrors has a copy on each side. */
function behindTarget(world: World, copy: DataCopy): DataCopy[] {
  const { disk, offset, path } = copy;
  const lun = disk?.kind === 'lun' ? openDisk(world, disk) : undefined;
  const device = lun?.machine.lio?.backstores.find(({ serial }) => serial === copy.id)?.device;
  const content = lun?.extents.find((extent) => extent.offset === offset)?.content;
  if (!lun || !device || content?.kind !== 'filesystem') return [copy];

  const below = copiesBelow(
    world,
    lun.machine,
    device,
    path,
    ({ signature }) => signature.uuid === content.signature.uuid,
  );
  return below.some(({ kind }) => kind === 'mirror') ? below : [copy];
}

export const copiesOfFile = (world: World, file: OrderFile): DataCopy[] =>
  [file, ...replicasOf(world, file)]
    .flatMap(({ machine, path }) => copiesOf(world, entryOf(world.machines, machine) as Machine, path))
    .flatMap((copy) => behindTarget(world, copy));
