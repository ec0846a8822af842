import { entryOf } from '../../kernel/records';
import { kernelLog } from '../../machine/log';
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
export function unitAt({ world, machine, device: { backing } }: Place<'iscsi'>): Unit | 'blocked' | 'EIO' {
  const session = sessionsOf(machine).find(({ sid }) => sid === backing.sid);
  if (!session || session.disks.some(({ lun, offline }) => offline && lun === backing.lun)) return 'EIO';
  return unitOf(world, session, backing.lun);
}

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
  refused(place, range, failure) {
    if (failure === 'EROFS') return;
    const { name, drive } = place.device;
    const say = (text: string) => kernelLog(place.world, place.machine.name, text, 3);
    if (failure === 'EBADE') {
      logConflict(place, unitAt(place) as Unit);
      say(`sd ${drive?.address}: [${name}] tag#0 FAILED Result: hostbyte=DID_OK driverbyte=DRIVER_OK cmd_age=0s`);
      say(`sd ${drive?.address}: [${name}] tag#0 CDB: Write(10) ${writeCommand(range)}`);
    }
    const kind = failure === 'EBADE' ? 'critical nexus' : 'I/O';
    say(
      `${kind} error, dev ${name}, sector ${Math.floor(range.start / 512)} op 0x1:(WRITE) flags 0x8800 phys_seg 1 prio class 2`,
    );
  },
};
