/** A disk under each machine's name for it, with its LUN and reservation. */

import { entryOf } from '../../kernel/records';
import { sessionsOf } from '../../servers/iscsid/state';
import { isBlank } from '../../servers/lio/backstores';
import { reportLuns } from '../../servers/lio/login';
import { RESERVATION_TYPES } from '../../servers/lio/reservations';
import { allGroups, groupAt, lioOf } from '../../servers/lio/state';
import { devicePath, devicesOn } from '../../storage/devices';
import { ioFailure, readRange } from '../../storage/io';
import { readMedium, WHOLE } from '../../storage/medium';
import type { Backstore } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { KeyView } from '../disk-view';
import type { SharedDisk } from '../disks';
import { keysOf } from '../reservation-keys';
import { contentRows } from './content-rows';
import { type DiagramContext, sizeNote } from './context';
import { cellsOf, type DiagramRow, type Mark, marks } from './diagram';
import { contentOf, type Layer, withAliases } from './layer';

const devicesOf = (machine: Machine) => Object.values(machine.devices ?? {});

export function sharedDiskRows(context: DiagramContext, disk: SharedDisk): DiagramRow[] {
  const t = context.t.storage;
  const server = entryOf(context.world.machines, disk.server);
  const backstore = server?.lio?.backstores.find(({ serial }) => serial === disk.id);
  const luns = (server ? allGroups(lioOf(server)) : []).flatMap((group) => group.luns);
  const numbers = [...new Set(luns.flatMap((lun) => (lun.backstore === backstore?.id ? lun.index : [])))];
  const layer: Layer = {
    id: disk.id,
    depth: 1,
    extents: server && disk.extents,
    offset: 0,
    devicesOn: (machine) => withAliases(machine, devicesOf(machine).filter(disk.isSeenAs)),
  };

  const content = contentOf(layer);
  const isFileMissing =
    server && backstore?.path !== undefined && !backstore.device && !readMedium(server, backstore.path);
  const row: DiagramRow = {
    id: disk.id,
    kind: 'disk',
    depth: 0,
    label: backstore ? t.backstore : t.disk,
    name: disk.name,
    detail: backstore ? [backstore.id, backstore.path, `WWN ${backstore.serial}`].filter(Boolean).join('\n') : disk.id,
    disk: disk.id,
    isBlank: server && backstore && isBlank({ world: context.world, machine: server, backstore }),
    notes: marks(
      backstore && { id: 'plugin', tone: 'plain', text: backstore.plugin },
      sizeNote(disk.size),
      numbers.length > 0 && { id: 'lun', tone: 'good', text: `LUN ${numbers.join(', ')}` },
      backstore && numbers.length === 0 && { id: 'lun', tone: 'warn', text: t.noLun, isDiagnostic: true },
      isFileMissing && { id: 'file', tone: 'bad', code: backstore.path, text: t.noFile, isDiagnostic: true },
      !server && { id: 'unserved', tone: 'bad', text: t.unserved },
      content?.kind === 'system' && content.system.isDamaged && { id: 'guest', tone: 'bad', text: t.guestDamaged },
      content?.kind === 'sbd' && { id: 'sbd', tone: 'plain', text: 'SBD' },
    ),
    cells: cellsOf(context.machines, (machine) => {
      const seen = deviceMarks(context, machine, layer);
      return seen.length === 0 && server && backstore ? whyUnseen(context, machine, server, backstore) : seen;
    }),
  };
  return [row, ...(backstore ? reservationRows(context, layer, backstore) : []), ...contentRows(context, layer)];
}

/** The rows of each disk that one machine has to itself. One that it exports is drawn as a backstore instead. */
export function localDiskRows(context: DiagramContext, shared: readonly SharedDisk[]): DiagramRow[][] {
  const { world, machines, t } = context;
  const isLocal = (device: BlockDevice) =>
    device.backing.driver === 'file' && device.holder !== 'target' && !shared.some(({ isSeenAs }) => isSeenAs(device));

  return machines.flatMap((machine) =>
    devicesOf(machine)
      .filter(isLocal)
      .map((device) => {
        const layer: Layer = {
          id: `${machine.name} ${device.name}`,
          depth: 1,
          extents: readRange({ world, machine, device }, WHOLE),
          offset: 0,
          devicesOn: (other) => (other === machine ? withAliases(machine, [device]) : []),
        };
        const row: DiagramRow = {
          id: layer.id,
          kind: 'disk',
          depth: 0,
          label: t.storage.disk,
          name: device.name,
          notes: [sizeNote(device.size), { id: 'local', tone: 'plain', text: t.storage.localTo(machine.name) }],
          cells: cellsOf([machine], () => deviceMarks(context, machine, layer)),
        };
        return [row, ...contentRows(context, layer)].map((each) => ({ ...each, isApart: true }));
      }),
  );
}

function deviceMarks({ world, t: { storage: t } }: DiagramContext, machine: Machine, layer: Layer): Mark[] {
  const devices = layer.devicesOn(machine);
  const named = devices.map((device, at): Mark => {
    // A disk may have another name after a reboot, so its paths are told apart by their order.
    const id = `path ${at}`;
    const code = devices.length > 1 ? (device.mapping ?? device.name) : devicePath(device);
    if (device.backing.driver === 'drbd')
      return { id, code, tone: 'plain', text: entryOf(machine.drbd, device.backing.resource)?.role };
    const failure = ioFailure({ world, machine, device }, 'write');
    if (!failure) return { id, code, tone: 'plain' };
    return { id, code, tone: failure === 'blocked' || failure === 'EROFS' ? 'warn' : 'bad', text: t.failures[failure] };
  });

  const table = contentOf(layer);
  const numbers = table?.kind === 'partitions' ? table.partitions.map(({ number }) => number) : [];
  const removed = devices
    .flatMap(({ name }) => devicesOn(machine, name))
    .find(({ partition }) => layer.extents && partition && !numbers.includes(partition.number));
  return marks(
    ...named,
    removed && { id: 'stale', tone: 'warn', code: removed.name, text: t.stale, isDiagnostic: true },
  );
}

/** Why a machine that is logged in has no device for one of the target's LUNs. */
function whyUnseen(
  { t: { storage: t } }: DiagramContext,
  machine: Machine,
  server: Machine,
  { id }: Backstore,
): Mark[] {
  const mapped = sessionsOf(machine).flatMap((session) => {
    const group = session.wire?.server === server.name ? groupAt(lioOf(server), session) : undefined;
    const lun = group?.luns.find(({ backstore }) => backstore === id);
    return group && lun ? reportLuns(group, session.initiator).some((each) => each.lun === lun.index) : [];
  });
  const text = mapped.includes(true) ? t.unscanned : t.unmapped;
  return marks(mapped.length > 0 && { id: 'unseen', tone: 'warn', text, isDiagnostic: true });
}

function reservationRows(context: DiagramContext, layer: Layer, { reservations }: Backstore): DiagramRow[] {
  const t = context.t.storage;
  const { type, registrations } = reservations;
  if (registrations.length === 0) return [];

  const keys = keysOf(context.world, registrations);
  const keyMark = ({ key, holdsReservation }: KeyView): Mark => ({
    id: `key ${key}`,
    tone: holdsReservation ? 'good' : 'plain',
    code: `0x${key}`,
    text: holdsReservation ? t.holder : undefined,
  });
  const cells = cellsOf(context.machines, (machine) => {
    const own = keys.filter(({ owner }) => owner === machine.name);
    if (own.length > 0) return own.map(keyMark);
    return marks(layer.devicesOn(machine).length > 0 && { id: 'key', tone: 'absent', text: t.noKey });
  });
  const notes = marks(
    { id: 'type', tone: 'plain', text: type ? RESERVATION_TYPES[type] : t.keysOnly },
    ...keys
      .filter(({ owner }) => !context.machines.some(({ name }) => name === owner))
      .map((each) => ({ ...keyMark(each), id: `key ${each.key} ${each.owner}`, text: each.owner })),
  );
  return [{ id: `${layer.id} reservation`, kind: 'reservation', depth: 1, label: t.reservation, notes, cells }];
}
