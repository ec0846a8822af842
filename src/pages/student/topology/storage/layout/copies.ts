/** The copies of a mirror, each below its machine, with their files and the replication between them. */
import type { PublicView } from '../../../../../engine/view';
import { entryOf } from '../../../../../kernel/records';
import type { PlacedStore, Unit } from '../../layout/arrangement';
import { type Box, bottomOf, centreOf, grown, middleOf, type Point, rightOf } from '../../layout/geometry';
import { partId } from '../facts/ids';
import type { StorageScene } from '../scene/scene';
import { fittingFiles } from './disks';
import { boxAround, joined, type Line, type Part, type Pieces, slotIn } from './parts';

const COPY_WIDTH = 156;
const FILE = { height: 26, width: 84 } as const;
const GAP = 6;
const NOWHERE: Box = { left: 0, top: 0, width: 0, height: 0 };

/** A copy shows its orders instead, or the progress of a resynchronization. */
function filesOn({ storage, machines }: PublicView, { machine, orders }: PlacedStore): readonly string[] | undefined {
  const isSyncing = entryOf(machines, machine)?.drbd?.some(({ sync }) => sync);
  return orders || isSyncing ? undefined : storage.mirrors.find((copy) => copy.machine === machine)?.files;
}

function placeFiles({ machine, box }: PlacedStore, files: readonly string[]): Part[] {
  const inside = grown(box, -GAP, 0);
  const { names, width } = fittingFiles(files, inside.width, FILE.width);

  return names.map((name, at) => ({
    kind: 'file',
    id: partId.mirrored(machine, name),
    name,
    isLocked: false,
    box: boxAround([slotIn(inside, at, names.length), middleOf(box) + GAP], width, FILE.height),
  }));
}

/** A cut link and a broken mirror have their own signs. */
function replicationLine(view: PublicView, left: PlacedStore, right: PlacedStore): Line[] {
  const first = entryOf(view.machines, left.machine);
  const second = entryOf(view.machines, right.machine);
  if (!first || !second) return [];

  const y = left.box.top + left.box.height / 5;
  const points: Point[] = [
    [rightOf(left.box), y],
    [right.box.left, y],
  ];
  const isConnected = [first, second].every(
    ({ drbd = [] }) => drbd.length > 0 && drbd.every(({ peers }) => peers.length > 0),
  );
  return isConnected ? [{ points, tone: 'plain' }] : [];
}

/** Copies with orders have the ordinary picture's lines, in the colours of their orders. */
function wayTo({ storage, machines }: PublicView, { machine, box }: PlacedStore, top: number): Partial<Pieces> {
  const isWritten =
    entryOf(machines, machine)?.power === 'running' &&
    storage.layers.some((layer) => layer.machine === machine && layer.kind === 'drbd' && layer.state === 'used');
  const x = centreOf(box);
  const points: Point[] = [
    [x, top],
    [x, box.top + GAP],
  ];

  if (!isWritten) return { lines: [{ points, tone: 'idle' }] };
  return { lines: [{ points, tone: 'writes' }], marks: [{ kind: 'write', at: [x, (top + box.top) / 2] }] };
}

export function placeCopies(view: PublicView, { scene }: StorageScene, nodes: readonly Unit[], shelf: Box) {
  const placed = scene.stores.flatMap((store): PlacedStore[] => {
    const owner = store.kind === 'copy' && nodes.find(({ key }) => key === store.machine)?.box;
    if (!owner) return [];

    const width = Math.min(COPY_WIDTH, owner.width);
    return [{ ...store, box: { ...shelf, left: centreOf(owner) - width / 2, width } }];
  });

  const [left, right] = placed;
  const top = bottomOf(nodes[0]?.box ?? shelf);
  const ways = placed.some(({ orders }) => orders) ? [] : placed.map((store) => wayTo(view, store, top));
  const pieces = joined(...ways, {
    parts: placed.flatMap((store) => placeFiles(store, filesOn(view, store) ?? [])),
    lines: left && right && placed.length === 2 ? replicationLine(view, left, right) : [],
  });

  // The files take the place of the stripes that stand for any data.
  const stores = placed.map((store) =>
    filesOn(view, store) ? { ...store, inside: { name: NOWHERE, orders: NOWHERE } } : store,
  );
  return { stores, pieces };
}
