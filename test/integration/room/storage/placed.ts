import { expect } from 'vitest';
import type { PublicView } from '../../../../src/engine/view';
import { type Box, bottomOf, rightOf, type Size } from '../../../../src/pages/student/topology/layout/geometry';
import { sceneOf } from '../../../../src/pages/student/topology/scene/scene';
import { factsOf } from '../../../../src/pages/student/topology/storage/facts/facts';
import { factMessages } from '../../../../src/pages/student/topology/storage/facts/messages';
import { layOutStorage } from '../../../../src/pages/student/topology/storage/layout/layout';
import { boxAround, type Part } from '../../../../src/pages/student/topology/storage/layout/parts';
import { PLUG } from '../../../../src/pages/student/topology/storage/layout/plugs';
import { openDisksOf } from '../../../../src/pages/student/topology/storage/scene/open-disks';
import type { StackLayer } from '../../../../src/views/storage/storage-view';

const LAPTOP = { width: 403, height: 570 };
/** With a phone, the enlarged picture and a low panel. */
const SIZES = [LAPTOP, { width: 340, height: 640 }, { width: 1366, height: 580 }, { width: 600, height: 260 }];

/** The parts that lie on others by design: in a volume group, on a volume, or on their wire. */
const RIDERS: readonly Part['kind'][] = ['area', 'file', 'session'];

const overlap = (a: Box, b: Box) =>
  Math.min(rightOf(a), rightOf(b)) - Math.max(a.left, b.left) > 0.5 &&
  Math.min(bottomOf(a), bottomOf(b)) - Math.max(a.top, b.top) > 0.5;

const overlapping = <T extends { box: Box }>(all: readonly T[]) =>
  all.filter(({ box }, at) => all.slice(at + 1).some((other) => overlap(box, other.box)));

/** With the stacks open, as for a selection, of the disk that the picture chooses itself. */
export const pictureOf = (view: PublicView, size: Size = LAPTOP) =>
  layOutStorage(view, sceneOf(view), size, { mayScroll: true, selectedDisk: '' })?.layout;

/** Nothing overlaps in the rows or leaves them, whether their stacks are closed or open. */
function expectTidyRows(view: PublicView, size: Size): void {
  for (const selectedDisk of [undefined, '']) {
    const layout = layOutStorage(view, sceneOf(view), size, { mayScroll: true, selectedDisk })?.layout;

    for (const { key, box, row } of layout?.units.filter((unit) => unit.row) ?? []) {
      const pills = [...(row?.pills.values() ?? [])].map((pill) => ({
        box: { ...pill, left: pill.left + box.left + 2, top: pill.top + box.top + 2 },
      }));
      const others = [...(layout?.storage.parts ?? []), ...(layout?.clients ?? [])].filter(
        (each) => overlap(each.box, box) && !('kind' in each && each.kind === 'session'),
      );
      const inside = [...pills, ...others];

      expect(overlapping(inside), `${key} at ${size.width}×${size.height}`).toEqual([]);
      expect(inside.filter((each) => rightOf(each.box) > rightOf(box) || bottomOf(each.box) > bottomOf(box))).toEqual(
        [],
      );
    }
  }
}

/** Every machine with storage is drawn with its devices and wires, and nothing overlaps or leaves the picture. */
export function expectWellPlaced(view: PublicView): void {
  const { layers, sessions, locks } = view.storage;
  const facts = factsOf(view, factMessages.en);

  const mounts = layers.filter(({ kind, machine }) => kind === 'mount' && view.machines[machine]?.site);
  const isSharedDiskMounted = mounts.some(({ disks }) => disks.length > 0);

  // Only the ordinary picture has both.
  if (isSharedDiskMounted && mounts.some(({ disks }) => disks.length === 0) && !pictureOf(view)) {
    expect(new Set(sceneOf(view).stores.map(({ kind }) => kind)).size).toBe(2);
    return;
  }

  for (const size of SIZES) {
    // Where its names don't fit side by side, a mirror gets the ordinary picture instead of rows.
    if (!pictureOf(view, size) && sceneOf(view).stores.some(({ kind }) => kind === 'copy')) continue;

    const { width, height, isRow, units, stores, clients, storage } = pictureOf(view, size) ?? expect.unreachable();
    const { parts, frames, plugs } = storage;
    expectTidyRows(view, size);
    const machines = Object.values(view.machines).filter(
      ({ name, kind, site }) =>
        kind === 'guest' && (site || sessions.some((each) => [each.machine, each.server].includes(name))),
    );
    expect(units.map(({ key }) => key)).toEqual(expect.arrayContaining(machines.map(({ name }) => name)));

    const nodes = units.filter(({ kind }) => kind !== 'array').map(({ key }) => key);
    // Beside a mirror, a shared disk that nobody has mounted is left out.
    const isLeftOut = stores.some(({ kind }) => kind === 'copy') && !isSharedDiskMounted;
    const devices = layers.filter(({ machine, session }) => session && nodes.includes(machine) && !isLeftOut);
    // A row has the devices of the open disks. In a low box, one with services has them only if it uses them.
    const open = openDisksOf(view);
    const isInRow = ({ machine, disks, state }: StackLayer) =>
      (open.length === 0 || disks.some((id) => open.includes(id))) &&
      (units.find(({ key }) => key === machine)?.row?.pills.size === 0 || (state === 'used' && open.length > 0));
    expect(parts.map(({ id }) => id)).toEqual(
      expect.arrayContaining(devices.flatMap((each) => [each.session, ...(isRow || isInRow(each) ? [each.id] : [])])),
    );

    const onOpenDisks = parts.flatMap((part) => (part.kind === 'volume' ? part.volume.id : []));
    const padlocks = parts.flatMap((part) => (part.kind === 'lock' ? `${part.lock.holder} ${part.lock.volume}` : []));
    for (const { holder, volume } of locks)
      if (onOpenDisks.includes(volume)) expect(padlocks).toContain(`${holder} ${volume}`);

    const sockets = plugs.map(({ at: [x, y], isUpward, sideHeight }) => ({
      box: boxAround([x, sideHeight ? y : y + (isUpward ? -8 : 8)], 16),
    }));
    expect(overlapping(sockets)).toEqual([]);
    expect(plugs.filter(({ at: [, y], isUpward }) => !isUpward && y + PLUG > height)).toEqual([]);

    for (const part of parts) {
      const card =
        part.kind === 'layer' && part.layer.kind !== 'share' && units.find(({ key }) => key === part.layer.machine);
      if (card) expect(overlap(part.box, card.box), part.id).toBe(true);
      expect(facts.has(part.id), part.id).toBe(true);
    }

    const counts = frames.filter(({ kind }) => kind === 'more');
    expect(
      overlapping([
        ...units,
        ...clients.filter(({ isBesideService }) => !isBesideService),
        ...frames.filter((frame) => !counts.includes(frame)),
      ]),
    ).toEqual([]);
    expect(overlapping([...stores, ...counts])).toEqual([]);
    expect(overlapping(parts.filter(({ kind }) => !RIDERS.includes(kind)))).toEqual([]);

    const boxes = [...units, ...stores, ...parts, ...frames].map(({ box }) => box);
    expect(boxes.filter((box) => !(box.width > 0 && box.left >= 0 && rightOf(box) <= width))).toEqual([]);
  }
}
