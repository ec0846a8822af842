/** The end of a pvmove. The data changes places in one step, so that an aborted move leaves all where it was. */
import type { EventMap } from '../../kernel/events';
import { recover } from '../../kernel/expected-errors';
import type { Area, LogicalVolume, Move } from '../../world/lvm';
import { ioFailure, readRange, writeRange } from '../io';
import { WHOLE } from '../medium';
import { Config, ConfigError } from './config';
import { deviceOf, extentsPlace, loadVolume, raidPlace } from './mapper';
import { type Group, type Host, missingPvs, writeGroup } from './metadata';
import { removeMove, scheduleEnd } from './move';
import { imageStates, markCurrent } from './raid';
import { hasDuplicates, scan } from './scan';

const RETRY_MS = 500;

function copyVolume(host: Host, group: Group, lv: LogicalVolume, sourcePv: string, segments: Area[]): boolean {
  const source = extentsPlace(host, group, lv);
  if (ioFailure(source, 'read')) return false;

  const movedImages = lv.segments.filter(({ pv }) => pv === sourcePv).map(({ image }) => image);
  const states = lv.images ? imageStates(raidPlace(host, group, lv)) : [];
  const current = states.map((isCurrent, image) => isCurrent || movedImages.includes(image));
  const contents = readRange(source, WHOLE);

  lv.segments = segments;
  if (lv.images) markCurrent(raidPlace(host, group, lv), current);
  return !writeRange(extentsPlace(host, group, lv), WHOLE, contents);
}

/** Returns false if a disk fails. The move then stays in the metadata on the disks. */
export function completeMove(host: Host, group: Group, move: Move): boolean {
  const { vg } = group;
  if (missingPvs(group).length > 0) return false;

  const plans = move.volumes.flatMap(({ uuid, segments }) =>
    vg.lvs.filter((lv) => lv.uuid === uuid).map((lv) => ({ lv, segments })),
  );
  if (!plans.every(({ lv, segments }) => copyVolume(host, group, lv, move.source, segments))) return false;
  removeMove(vg, move);
  if (writeGroup(host, group)) return false;

  for (const { lv } of plans) if (deviceOf(host.machine, vg, lv)) loadVolume(host, group, lv);
  return true;
}

/** Does lvmpolld's part, whether or not a command is still watching. */
export function onCopied(host: Host, copy: EventMap['lvm.copied']): void {
  const found = recover(ConfigError, undefined, () => scan(host, new Config(host.machine)));
  if (!found) return;

  const isBlocked = found.devices.some(
    ({ device, excluded }) => !excluded && ioFailure({ ...host, device }, 'read') === 'blocked',
  );
  if (isBlocked || host.machine.power === 'paused') {
    scheduleEnd(host.world, RETRY_MS, copy);
    return;
  }

  const group = found.groups.find(({ vg }) => vg.uuid === copy.vg && vg.systemId === copy.systemId && !vg.exported);
  const move = group?.vg.moves?.find(({ name }) => name === copy.move);
  if (group && move && !hasDuplicates(found, group)) completeMove(host, group, move);
}
