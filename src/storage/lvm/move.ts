/**
 * A pvmove in progress. Its plan is in the VG's metadata, and one machine at a time copies, so it outlives its command
 * and can go on elsewhere after a crash.
 */
import { cancelEvent, type EventMap, pendingEvents, schedule } from '../../kernel/events';
import type { LogicalVolume, Move, VolumeGroup } from '../../world/lvm';
import type { World } from '../../world/world';
import { extentsIn } from './layout';
import type { Host } from './metadata';

declare module '../../kernel/events' {
  interface EventMap {
    /** A machine has copied the extents of a move. `vg` is a UUID, and `systemId` was its owner when the copy began. */
    'lvm.copied': { machine: string; vg: string; systemId: string; move: string };
  }
}

const COPIED_BYTES_PER_MS = 200_000;

const keyOf = (vg: string, move: string) => `pvmove:${vg}:${move}`;

const durationOf = (vg: VolumeGroup, { reserved }: Move) =>
  Math.ceil((extentsIn(reserved) * vg.extentSize) / COPIED_BYTES_PER_MS);

export const moveOf = (vg: VolumeGroup, lv: LogicalVolume): Move | undefined =>
  vg.moves?.find(({ volumes }) => volumes.some(({ uuid }) => uuid === lv.uuid));

/** Undefined unless this machine is copying. */
export function progressOf({ world, machine }: Host, vg: VolumeGroup, move: Move) {
  const end = pendingEvents(world).find(({ key }) => key === keyOf(vg.uuid, move.name));
  if (end?.machine !== machine.name) return undefined;

  const remainingMs = end.time - world.now;
  return { remainingMs, percent: Math.max(0, 100 - (100 * remainingMs) / durationOf(vg, move)) };
}

export function scheduleEnd(world: World, delay: number, copy: EventMap['lvm.copied']): void {
  schedule(world, delay, 'lvm.copied', copy, { machine: copy.machine, key: keyOf(copy.vg, copy.move) });
}

/** Takes the move over from any other machine. */
export function startCopying(host: Host, vg: VolumeGroup, move: Move): void {
  if (progressOf(host, vg, move)) return;
  const copy = { machine: host.machine.name, vg: vg.uuid, systemId: vg.systemId, move: move.name };
  scheduleEnd(host.world, durationOf(vg, move), copy);
}

export function stopCopying({ world }: Host, vg: VolumeGroup, move: Move): void {
  cancelEvent(world, keyOf(vg.uuid, move.name));
}

export function removeMove(vg: VolumeGroup, move: Move): void {
  vg.moves = vg.moves?.filter((each) => each !== move) ?? [];
  if (vg.moves.length === 0) delete vg.moves;
}

/** The hidden LV that stands for a move in reports. */
export interface MoveVolume extends LogicalVolume {
  readonly move: Move;
}

export const isMoveVolume = (lv: LogicalVolume): lv is MoveVolume => 'move' in lv;

/** A move is listed once, with the first of its LVs. */
export function moveVolumesOf(vg: VolumeGroup, lv: LogicalVolume): MoveVolume[] {
  const move = moveOf(vg, lv);
  if (move?.volumes[0]?.uuid !== lv.uuid) return [];

  const { name, reserved: segments } = move;
  const { createdOn, createdAt } = lv;
  const flags = { writable: true, autoactivation: true, activationSkip: false };
  return [{ name, uuid: `${lv.uuid}_${name}`, createdOn, createdAt, ...flags, tags: [], segments, move }];
}
