import { entryOf } from '../../kernel/records';
import { kernelLog } from '../../machine/log';
import { noticeNotSimulated } from '../../machine/support-notice';
import type { BlockDriver, Place } from '../../storage/io';
import type { Range } from '../../storage/medium';
import type { Session } from '../../world/iscsi';
import type { PortalGroup } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { draftOf, readStore, type Store, storeFailure, writeStore } from '../lio/backstores';
import { logicalUnit } from '../lio/login';
import { conflicts, samePath } from '../lio/reservations';
import { discard, groupAt, lioOf } from '../lio/state';
import { sessionsOf } from './state';

/** A disk of a target as one session has it. */
export interface Unit extends Store {
  readonly session: Session;
  readonly readOnly: boolean;
}

/** The other end of a session, while that knows of it. */
export function farEnd(world: World, session: Session): { machine: Machine; group: PortalGroup } | undefined {
  const machine = session.wire && entryOf(world.machines, session.wire.server);
  const group = machine && groupAt(lioOf(machine), session);
  return machine && group?.sessions.some(({ wire }) => wire.id === session.wire?.id) ? { machine, group } : undefined;
}

/** Where a SCSI command for a LUN arrives, or why it doesn't. */
export function unitOf(world: World, session: Session, lun: number): Unit | 'blocked' | 'EIO' {
  if (session.state === 'FREE') return 'EIO';
  const machine = !session.silent && farEnd(world, session)?.machine;
  if (!machine) return 'blocked';
  const unit = logicalUnit(lioOf(machine), session, lun);
  return unit ? { world, machine, session, ...unit } : 'EIO';
}

/** As `unitOf`, for a device. */
export function unitAt(place: Place<'iscsi'>): Unit | 'blocked' | 'EIO' {
  const { backing } = place.device;
  const session = sessionAt(place);
  if (!session || session.disks.some(({ lun, offline }) => offline && lun === backing.lun)) return 'EIO';
  return unitOf(place.world, session, backing.lun);
}

const sessionAt = ({ machine, device }: Place<'iscsi'>) =>
  sessionsOf(machine).find(({ sid }) => sid === device.backing.sid);

/** Whether the target is there, and no longer offers the device's LUN. */
export function isUnmapped(place: Place<'iscsi'>): boolean {
  const session = sessionAt(place);
  const server = session && !session.silent && farEnd(place.world, session)?.machine;
  return !!session && !!server && !logicalUnit(lioOf(server), session, place.device.backing.lun);
}

/** LIO always answers for LUN 0. If none is mapped, it shows a read-only stand-in. */
const isStandIn = (place: Place<'iscsi'>) => place.device.backing.lun === 0 && isUnmapped(place);

/** The kernel's note of a command that a reservation has kept out. */
export function logConflict({ world, machine, device }: Place, unit: Unit): void {
  const say = (text: string) => kernelLog(world, machine.name, `sd ${device.drive?.address}: ${text}`, 4);
  if (discard(draftOf(unit).reservations.preempted ?? [], (path) => samePath(path, unit.session)))
    say('Parameters changed');
  say('reservation conflict');
}

function writeCommand({ start, end }: Range): string {
  const hex = (number: number, digits: number) => Math.floor(number).toString(16).padStart(digits, '0');
  const sectors = Math.min(2560, 8 * Math.ceil((end - start) / 4096));
  return `2a00${hex(start / 512, 8)}00${hex(sectors, 4)}00`.replace(/..(?!$)/g, '$& ');
}

export const iscsi: BlockDriver<'iscsi'> = {
  failure(place, access) {
    const unit = unitAt(place);
    if (typeof unit === 'string') return unit;
    if (conflicts(unit.backstore.reservations, unit.session, access)) return 'EBADE';
    return access === 'write' && unit.readOnly ? 'EIO' : storeFailure(unit, access);
  },
  read: (place, range) => readStore(unitAt(place) as Unit, range),
  write: (place, range, extents) => writeStore(unitAt(place) as Unit, range, extents),
  seemsReady: isStandIn,
  refused(place, range, failure) {
    if (failure === 'EROFS') return;
    const { name, drive } = place.device;
    const say = (text: string) => kernelLog(place.world, place.machine.name, text, 3);
    if (failure === 'EBADE') {
      logConflict(place, unitAt(place) as Unit);
      say(`sd ${drive?.address}: [${name}] tag#0 FAILED Result: hostbyte=DID_OK driverbyte=DRIVER_OK cmd_age=0s`);
      say(`sd ${drive?.address}: [${name}] tag#0 CDB: Write(10) ${writeCommand(range)}`);
    }
    if (sessionAt(place)?.state === 'FREE') say(`sd ${drive?.address}: rejecting I/O to offline device`);
    if (isStandIn(place))
      noticeNotSimulated(place.world, place.machine.name, "reading the target's stand-in for LUN 0");

    const kind = failure === 'EBADE' ? 'critical nexus' : isStandIn(place) ? 'critical target' : 'I/O';
    say(
      `${kind} error, dev ${name}, sector ${Math.floor(range.start / 512)} op 0x1:(WRITE) flags 0x8800 phys_seg 1 prio class 2`,
    );
  },
};
