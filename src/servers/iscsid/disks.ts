import { plain } from '../../kernel/plain';
import { diskNumbers } from '../../machine/image/system-disk';
import { kernelLog } from '../../machine/log';
import { blockDevices, deviceNamed, freeScsiNames } from '../../storage/devices';
import { addDevices, changeDevice, removeDevices } from '../../storage/udev';
import type { SessionDisk } from '../../world/iscsi';
import type { BlockDevice } from '../../world/storage';
import { capacity } from '../lio/backstores';
import { reportLuns } from '../lio/login';
import { BACKSTORE_ATTRIBUTES, isOn } from '../lio/settings';
import { portalText } from '../lio/sockets';
import { discard, firstFree } from '../lio/state';
import { farEnd, type Unit, unitOf } from './driver';
import { type Held, sessionsOf } from './state';
import { hideDisk, showDisk, showSession } from './sysfs';

const SECTOR = 512;
const MODELS = { block: 'IBLOCK', fileio: 'FILEIO', pscsi: 'PSCSI', ramdisk: 'RAMDISK-MCP' };
const REMAPPED =
  'LUN assignments on this target have changed. The Linux SCSI layer does not automatically remap LUN assignments.';
const NO_UNIT = ['Sense Key : Illegal Request [current] ', 'Add. Sense: Logical unit not supported'];

const addressOf = ({ session }: Held, lun: number) => `${session.host}:0:0:${lun}`;
const log = ({ world, machine }: Held, line: string) => kernelLog(world, machine.name, line, 5);
const sizeOf = ({ machine, backstore }: Unit) => SECTOR * Math.floor(capacity(machine, backstore) / SECTOR);

function logDisk(held: Held, { lun, device }: SessionDisk, lines: readonly string[]): void {
  for (const line of lines) log(held, `sd ${addressOf(held, lun)}: [${device}] ${line}`);
}

function capacityLine(size: number): string {
  const rounded = (base: number, units: readonly string[]) => {
    const power = Math.max(
      0,
      units.findLastIndex((_, index) => size >= base ** index),
    );
    const value = size / base ** power;
    return `${power === 0 || value >= 100 ? Math.round(value) : value.toPrecision(3)} ${units[power]}B`;
  };
  return `${size / SECTOR} 512-byte logical blocks: (${rounded(1000, ['', 'k', 'M', 'G', 'T'])}/${rounded(1024, ['', 'Ki', 'Mi', 'Gi', 'Ti'])})`;
}

function deviceOf(held: Held, { device: name, lun }: SessionDisk, unit: Unit): BlockDevice {
  const { backstore, session } = unit;
  const { serial } = backstore;
  const { host, sid } = session;
  const wwn = `6001405${serial.toLowerCase().replace(/[^0-9a-f]/g, '')}`.padEnd(32, '0').slice(0, 32);
  const address = addressOf(held, lun);
  const model = isOn(backstore, 'emulate_model_alias') ? backstore.name.slice(0, 16) : MODELS[backstore.plugin];
  const sysPath = `/devices/platform/host${host}/session${sid}/target${host}:0:0/${address}`;
  return {
    name,
    type: 'disk',
    ...diskNumbers(held.machine, name),
    size: sizeOf(unit),
    backing: { driver: 'iscsi', sid, lun },
    below: [],
    links: [
      `disk/by-id/wwn-0x${wwn}`,
      `disk/by-path/ip-${portalText(session.portal)}-iscsi-${session.target}-lun-${lun}`,
      `disk/by-id/scsi-3${wwn}`,
    ],
    optimalIo: SECTOR * Number(backstore.attributes.optimal_sectors ?? BACKSTORE_ATTRIBUTES.optimal_sectors),
    drive: { vendor: 'LIO-ORG', model, revision: '4.0', serial, wwn, address, transport: 'iscsi', sysPath },
    ...(unit.readOnly && { readOnly: true }),
  };
}

function announce(
  held: Held,
  disk: SessionDisk,
  { drive, size, optimalIo }: BlockDevice,
  { backstore, readOnly }: Unit,
): void {
  const cached = isOn(backstore, 'emulate_write_cache');
  log(held, `scsi ${drive?.address}: Direct-Access     LIO-ORG  ${drive?.model?.padEnd(16)} 4.0  PQ: 0 ANSI: 6`);
  log(held, `scsi ${drive?.address}: Attached scsi generic sg${disk.generic} type 0`);
  logDisk(held, disk, [
    capacityLine(size),
    `Write Protect is ${readOnly ? 'on' : 'off'}`,
    `Mode Sense: 43 00 ${(readOnly ? 8 : 0) + (cached ? 1 : 0)}0 08`,
    `Write cache: ${cached ? 'enabled' : 'disabled'}, read cache: enabled, ${cached ? 'supports DPO and' : "doesn't support DPO or"} FUA`,
    'Preferred minimum I/O size 512 bytes',
    `Optimal transfer size ${optimalIo} bytes`,
    'Attached SCSI disk',
  ]);
}

/** The LUNs that a target shows a session now; undefined: it doesn't answer. */
function offered({ world, session }: Held): number[] | undefined {
  const end = !session.silent && farEnd(world, session);
  return end
    ? reportLuns(end.group, session.initiator)
        .map(({ index }) => index)
        .sort((a, b) => a - b)
    : undefined;
}

/** Makes disks of the LUNs that have none yet, or of one of them. */
export function scan(held: Held, only?: number): void {
  const { world, machine } = held;
  const session = plain(held.session);
  const known = new Set(session.disks.map(({ lun }) => lun));
  const fresh = (offered(held) ?? []).filter((lun) => !known.has(lun) && lun === (only ?? lun));
  const local = blockDevices(machine).filter(
    ({ drive, backing }) => drive?.address && backing.driver !== 'iscsi',
  ).length;
  const generics = sessionsOf(machine).flatMap(({ disks }) => disks.map(({ generic }) => generic));
  const names = freeScsiNames(machine, fresh.length);
  const disks: SessionDisk[] = [];
  const devices = fresh.map((lun, index) => {
    const disk = { lun, device: names[index] as string, generic: firstFree(generics, local) };
    const unit = unitOf(world, session, lun) as Unit;
    const device = deviceOf(held, disk, unit);
    generics.push(disk.generic);
    disks.push(disk);
    announce(held, disk, device, unit);
    return device;
  });
  addDevices(world, machine, devices);
  held.session.disks.push(...disks);
  for (const disk of disks) showDisk(held, disk);
  showSession(held);
}

/** Asks a disk for its size. One whose LUN is gone stays, with none. */
export function revalidate(held: Held, disk: SessionDisk): void {
  const { world, machine, session } = held;
  if (!offered(held)) return;
  const unit = unitOf(world, session, disk.lun);
  const size = typeof unit === 'string' ? 0 : sizeOf(unit);
  if (typeof unit === 'string') {
    const failed = (length: number) => `Read Capacity(${length}) failed: Result: hostbyte=DID_OK driverbyte=DRIVER_OK`;
    const lun = disk.lun.toString(16).padStart(8, '0');
    for (const line of ['Unit Not Ready', failed(16), failed(10)]) {
      logDisk(held, disk, [line, ...NO_UNIT]);
      kernelLog(
        world,
        session.wire?.server ?? '',
        `TARGET_CORE[iSCSI]: Detected NON_EXISTENT_LUN Access for 0x${lun} from ${session.initiator}`,
        3,
      );
    }
  }
  const before = deviceNamed(machine, disk.device)?.size ?? 0;
  if (size === before) return;
  logDisk(held, disk, [capacityLine(size)]);
  log(held, `${disk.device}: detected capacity change from ${before / SECTOR} to ${size / SECTOR}`);
  changeDevice(world, machine, disk.device, { size });
}

/** Looks at the disks that a session has, and for new ones. */
export function rescan(held: Held): void {
  const luns = offered(held);
  if (!luns) return;
  const disks = plain(held.session.disks).toSorted((one, other) => one.lun - other.lun);
  const kept = disks.filter(({ lun }) => luns.includes(lun));
  if (kept.length !== luns.length || kept.length !== disks.length)
    for (const { lun } of kept) log(held, `sd ${addressOf(held, lun)}: ${REMAPPED}`);
  for (const disk of disks) revalidate(held, disk);
  scan(held);
}

export function detach(held: Held, disks: readonly SessionDisk[]): void {
  const { world, machine, session } = held;
  const names = disks.map(({ device }) => device);
  for (const disk of disks) {
    if (deviceNamed(machine, disk.device)?.size) logDisk(held, disk, ['Synchronizing SCSI cache']);
    hideDisk(held, disk);
  }
  removeDevices(world, machine, names);
  discard(session.disks, ({ device }) => names.includes(device));
}
