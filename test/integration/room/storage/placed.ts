import { expect } from 'vitest';
import type { PublicView } from '../../../../src/engine/view';
import { type Box, bottomOf, rightOf, type Size } from '../../../../src/pages/student/topology/layout/geometry';
import { sceneOf } from '../../../../src/pages/student/topology/scene/scene';
import { factsOf } from '../../../../src/pages/student/topology/storage/facts/facts';
import { factMessages } from '../../../../src/pages/student/topology/storage/facts/messages';
import { layOutStorage } from '../../../../src/pages/student/topology/storage/layout/layout';
import { boxAround, type Part } from '../../../../src/pages/student/topology/storage/layout/parts';
import { PLUG } from '../../../../src/pages/student/topology/storage/layout/plugs';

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

export const pictureOf = (view: PublicView, size: Size = LAPTOP) =>
  layOutStorage(view, sceneOf(view), size, { mayScroll: true })?.layout;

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
    const { width, height, units, stores, clients, storage } = pictureOf(view, size) ?? expect.unreachable();
    const { parts, frames, plugs } = storage;
    const machines = Object.values(view.machines).filter(
      ({ name, kind, site }) =>
        kind === 'guest' && (site || sessions.some((each) => [each.machine, each.server].includes(name))),
    );
    expect(units.map(({ key }) => key)).toEqual(expect.arrayContaining(machines.map(({ name }) => name)));

    const nodes = units.filter(({ kind }) => kind !== 'array').map(({ key }) => key);
    // Beside a mirror, a shared disk that nobody has mounted is left out.
    const isLeftOut = stores.some(({ kind }) => kind === 'copy') && !isSharedDiskMounted;
    const devices = layers.filter(({ machine, session }) => session && nodes.includes(machine) && !isLeftOut);
    expect(parts.map(({ id }) => id)).toEqual(
      expect.arrayContaining(devices.flatMap(({ id, session = '' }) => [id, session])),
    );

    const onOpenDisks = parts.flatMap((part) => (part.kind === 'volume' ? part.volume.id : []));
    const padlocks = parts.flatMap((part) => (part.kind === 'lock' ? `${part.lock.holder} ${part.lock.volume}` : []));
    for (const { holder, volume } of locks)
      if (onOpenDisks.includes(volume)) expect(padlocks).toContain(`${holder} ${volume}`);

    const sockets = plugs.map(({ at: [x, y], isUpward }) => ({ box: boxAround([x, y + (isUpward ? -8 : 8)], 16) }));
    expect(overlapping(sockets)).toEqual([]);
    expect(plugs.filter(({ at: [, y], isUpward }) => !isUpward && y + PLUG > height)).toEqual([]);

    for (const part of parts) {
      const card =
        part.kind === 'layer' && part.layer.kind !== 'share' && units.find(({ key }) => key === part.layer.machine);
      if (card) expect(overlap(part.box, card.box), part.id).toBe(true);
      expect(facts.has(part.id), part.id).toBe(true);
    }

    const counts = frames.filter(({ kind }) => kind === 'more');
    expect(overlapping([...units, ...clients, ...frames.filter((frame) => !counts.includes(frame))])).toEqual([]);
    expect(overlapping([...stores, ...counts])).toEqual([]);
    expect(overlapping(parts.filter(({ kind }) => !RIDERS.includes(kind)))).toEqual([]);

    const boxes = [...units, ...stores, ...parts, ...frames].map(({ box }) => box);
    expect(boxes.filter((box) => !(box.width > 0 && box.left >= 0 && rightOf(box) <= width))).toEqual([]);
  }
}
