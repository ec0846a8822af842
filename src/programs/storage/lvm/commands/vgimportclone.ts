import { devicesOn } from '../../../../storage/devices';
import { writeGroup } from '../../../../storage/lvm/metadata';
import type { Scanned } from '../../../../storage/lvm/scan';
import type { VolumeGroup } from '../../../../world/lvm';
import { keepBackups } from '../backup';
import { type Command, takes } from '../command';
import { writeError } from '../commit';
import { lockGlobal } from '../locks';
import { checkNewGroupName, newUuid } from '../names';
import { LvmError, type Session } from '../session';
import { addEntries, entriesOf } from './devices-file';
import { candidate } from './physical';

/** The group on the named devices themselves: a scan would give that of the originals. */
function groupOn(lvm: Session, clones: readonly Scanned[]): VolumeGroup {
  const copies = clones.map(({ path, label, device }) => {
    if (!label?.vg) throw new LvmError(`Failed to find VG on device ${path}.`);
    if (devicesOn(lvm.machine, device.name).length > 0)
      throw new LvmError(`Device ${path} has active LVs, deactivate first.`);
    return label.vg;
  });
  const vg = copies.reduce((newest, copy) => (copy.seqno > newest.seqno ? copy : newest));
  const uuids = clones.map(({ label }) => label?.signature.uuid);
  if (copies.some(({ uuid }) => uuid !== vg.uuid) || new Set(uuids).size < uuids.length)
    throw new LvmError('Devices must be from the same VG, and one for each of its PVs.');
  const missing = vg.pvs.find(({ uuid }) => !uuids.includes(uuid));
  if (missing)
    throw new LvmError(
      `PV with UUID ${missing.uuid} is part of VG ${vg.name}, but is not included in the devices to import.`,
    );
  if (vg.exported && !lvm.given.has('import'))
    throw new LvmError(`VG ${vg.name} is exported, use the --import option.`);
  return structuredClone(vg);
}

function freeName(lvm: Session, base: string): string {
  const taken = lvm.scan(true).groups.map(({ vg }) => vg.name);
  let name = base;
  for (let number = 1; taken.includes(name); number++) name = `${base}${number}`;
  checkNewGroupName(lvm, name);
  return name;
}

async function vgimportclone(lvm: Session): Promise<void> {
  const { given } = lvm;
  await lockGlobal(lvm, 'ex');
  const clones = given.operands.map((path) => candidate(lvm, path));
  const vg = groupOn(lvm, clones);
  const name = freeName(lvm, given.value('basevgname') ?? vg.name);
  Object.assign(vg, { name, uuid: newUuid(lvm), exported: false, cluster: '', systemId: lvm.config.systemId });
  const devices = new Map();
  for (const pv of vg.pvs) {
    const [old, uuid] = [pv.uuid, newUuid(lvm)];
    for (const area of vg.lvs.flatMap(({ segments }) => segments)) if (area.pv === old) area.pv = uuid;
    pv.uuid = uuid;
    devices.set(uuid, clones.find(({ label }) => label?.signature.uuid === old)?.device);
  }
  const refusing = lvm.change((host) => writeGroup(host, { vg, devices }));
  if (refusing) throw new LvmError(writeError(refusing), `Failed to write VG ${name}.`);
  const isListed = clones.every(({ excluded }) => !excluded);
  if (entriesOf(lvm) && (isListed || given.has('importdevices')))
    addEntries(
      lvm,
      given.operands.map((path) => candidate(lvm, path)),
    );
  keepBackups(lvm, undefined, vg);
}

export const vgimportcloneCommand: Command = {
  summary: 'Give copied physical volumes an identity of their own',
  synopsis: ['PV ...'],
  options: [
    '-n, --basevgname=VG  the name of the new VG; a number is added if it is taken',
    '-i, --import  also a VG that is exported',
    '--importdevices  enter them into the devices file',
  ],
  fits: takes(1),
  run: vgimportclone,
};
