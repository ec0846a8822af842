import { systemIdOf } from '../../../../storage/lvm/config';
import { activeVolumes } from '../../../../storage/lvm/mapper';
import { type Group, isPartial, missingPvs, usedAreas, writeLabel } from '../../../../storage/lvm/metadata';
import type { PhysicalVolume, VolumeGroup } from '../../../../world/lvm';
import { memberAt } from '../allocation';
import { keepBackups } from '../backup';
import { ADD_TAG, AUTOACTIVATION, type Command, type Commands, FORCE, SELECT, takes } from '../command';
import { commit, requireUnchanged, writeError } from '../commit';
import { lockdProcess } from '../lockd';
import {
  lockGlobal,
  NO_GLOBAL_LOCKSPACE,
  NO_LOCK_MANAGER,
  requireAlone,
  STARTING,
  startLockspace,
  stopLockspace,
  usesLockd,
} from '../locks';
import { checkNewGroupName, newUuid, retagged, splitName } from '../names';
import { pathOf } from '../report/fields';
import { Failure, Misuse, type Session } from '../session';
import { readSize } from '../sizes';
import { admit, eachGroup, namedGroup, WRITE } from '../targets';
import { addMembers } from './physical';
import { removeVolume } from './volumes';

export const LOCK_TYPE = '--locktype=sanlock|dlm|none  the lock manager of a shared VG';

/** Whether a new VG is to be shared. */
function wantsLocks(lvm: Session, name: string): boolean {
  const type = lvm.given.value('locktype');
  if (type === 'none' || (type === undefined && !lvm.given.has('shared'))) return false;
  if (!usesLockd(lvm))
    throw new Misuse(`Using a shared lock type requires lvmlockd${type ? '.' : ' (lvm.conf use_lvmlockd.)'}`);
  if (!type && !(lockdProcess(lvm.machine) && lvm.machine.dlm?.daemon))
    throw new Misuse('Failed to detect a running lock manager to select lock type.');
  if (type === 'sanlock') throw noLockManager(name, type);
  return true;
}

export function noLockManager(vg: string, type: string): Failure {
  return new Failure(
    `VG ${vg} init failed: lock manager ${type} is not running`,
    `Failed to initialize lock args for lock type ${type}`,
  );
}

function ownerOfNew(lvm: Session): string {
  const [asked, local] = [lvm.given.value('systemid'), lvm.config.systemId];
  if (asked === undefined) return local;
  const id = systemIdOf(asked);
  const foreign =
    local && id !== local ? [`VG with system ID ${id} might become inaccessible as local system ID is ${local}`] : [];
  const empty = [
    'WARNING: Empty system ID supplied.',
    'WARNING: A VG without a system ID allows unsafe access from other hosts.',
  ];
  // LVM reads the option twice, and warns each time.
  lvm.warn(...(id === '' ? [...empty, ...empty] : foreign), ...foreign);
  return id;
}

async function vgcreate(lvm: Session): Promise<void> {
  const [first = '', ...paths] = lvm.given.operands;
  const name = first.replace(/^\/dev\//, '');
  const extentSize = readSize(lvm.given.value('physicalextentsize') ?? '4m') ?? 0;
  if (extentSize === 0) throw new Misuse('Physical extent size may not be zero.');
  if (extentSize < 1024 || (!Number.isInteger(Math.log2(extentSize)) && extentSize % (128 * 1024) !== 0))
    throw new Failure('Physical extent size must be a multiple of 128.00 KiB when not a power of 2.');
  const isShared = wantsLocks(lvm, name);
  const systemId = isShared ? '' : ownerOfNew(lvm);
  checkNewGroupName(lvm, name);
  await lockGlobal(lvm, 'ex', [`${NO_GLOBAL_LOCKSPACE}.`, ...(isShared ? [] : [NO_LOCK_MANAGER])]);
  if (lvm.scan().groups.some(({ vg }) => vg.name === name))
    throw new Failure(`A volume group called ${name} already exists.`);
  const autoactivation = lvm.flag('setautoactivation') ?? true;
  const vg: VolumeGroup = {
    name,
    uuid: newUuid(lvm),
    seqno: 0,
    extentSize,
    systemId,
    cluster: '',
    exported: false,
    autoactivation,
    tags: retagged(lvm),
    pvs: [],
    lvs: [],
  };
  const group = { vg, devices: new Map() };
  await addMembers(lvm, group, paths);
  commit(lvm, group);
  lvm.say(`Volume group "${name}" successfully created${systemId && ` with system ID ${systemId}`}`);
  if (!isShared) return;
  vg.cluster = lvm.machine.dlm?.daemon?.cluster ?? '';
  commit(lvm, group);
  await startLockspace(lvm, vg);
  lvm.say(STARTING);
}

async function vgextend(lvm: Session): Promise<void> {
  const [name = '', ...paths] = lvm.given.operands;
  await lockGlobal(lvm, 'ex');
  const group = namedGroup(lvm, name, { ...WRITE, partial: true });
  await addMembers(lvm, group, paths);
  commit(lvm, group);
  lvm.say(`Volume group "${group.vg.name}" successfully extended`);
}

/** Leaves a PV with its label alone. */
function release(lvm: Session, { devices }: Group, pv: PhysicalVolume): void {
  const device = devices.get(pv.uuid);
  if (device && !lvm.change((host) => writeLabel(host, device, pv))) throw new Failure(writeError(device));
}

async function removeMissing(lvm: Session, group: Group): Promise<void> {
  const { vg, devices } = group;
  if (missingPvs(group).length === 0) return lvm.warn(`Volume group "${vg.name}" is already consistent.`);
  const partial = vg.lvs.filter((lv) => isPartial(group, lv));
  if (partial.length > 0 && !lvm.given.has('force'))
    throw new Failure(
      ...partial.map(({ name }) => `WARNING: Partial LV ${name} needs to be repaired or removed. `),
      `There are still partial LVs in VG ${vg.name}.`,
      'To remove them unconditionally use: vgreduce --removemissing --force.',
    );
  for (const lv of partial) if (vg.lvs.includes(lv)) await removeVolume(lvm, group, lv);
  vg.pvs = vg.pvs.filter(({ uuid }) => devices.has(uuid));
  commit(lvm, group);
  lvm.say(`Wrote out consistent volume group ${vg.name}.`);
}

async function vgreduce(lvm: Session): Promise<void> {
  const { given } = lvm;
  const [name = '', ...paths] = given.operands;
  await lockGlobal(lvm, 'ex');
  const read = () => namedGroup(lvm, name, { ...WRITE, partial: given.has('removemissing') });
  if (given.has('removemissing')) return removeMissing(lvm, read());
  await lvm.each(given.has('all') ? [...read().devices.values()].map(pathOf) : paths, (path) => {
    const group = read();
    const { vg } = group;
    const pv = memberAt(lvm, group, path);
    if (!pv) throw new Failure(`Failed to find physical volume "${path}".`);
    if (usedAreas(vg, pv).length > 0) throw new Failure(`Physical volume "${path}" still in use`);
    if (vg.pvs.length === 1)
      throw new Failure(`Can't remove final physical volume "${path}" from volume group "${vg.name}"`);
    vg.pvs = vg.pvs.filter((each) => each !== pv);
    commit(lvm, group);
    release(lvm, group, pv);
    lvm.say(`Removed "${path}" from volume group "${vg.name}"`);
  });
}

async function vgremove(lvm: Session): Promise<void> {
  const { given } = lvm;
  await lockGlobal(lvm, 'ex');
  await eachGroup(lvm, { ...WRITE, partial: given.has('force') }, async (group) => {
    const { vg } = group;
    requireAlone(lvm, vg);
    if (vg.lvs.length > 0 && !given.has('force'))
      await lvm.confirm(
        `Do you really want to remove volume group "${vg.name}" containing ${vg.lvs.length} logical volumes?`,
        `Volume group "${vg.name}" not removed`,
      );
    while (vg.lvs[0]) await removeVolume(lvm, group, vg.lvs[0]);
    requireUnchanged(lvm, group);
    for (const pv of vg.pvs) release(lvm, group, pv);
    if (vg.cluster) stopLockspace(lvm, vg);
    keepBackups(lvm, vg, undefined);
    lvm.say(`Volume group "${vg.name}" successfully removed`);
  });
}

async function vgrename(lvm: Session): Promise<void> {
  const [old = '', name = ''] = lvm.given.operands.map((operand) => splitName(operand).filter(Boolean).join('/'));
  if (old === name) throw new Failure('Old and new volume group names must differ');
  checkNewGroupName(lvm, name);
  await lockGlobal(lvm, 'ex');
  const { groups } = lvm.scan();
  const byUuid = groups.find(({ vg }) => vg.uuid === old);
  if (byUuid) lvm.say(`Processing VG ${byUuid.vg.name} because of matching UUID ${old}`);
  const group = byUuid ? admit(lvm, byUuid, WRITE) : namedGroup(lvm, old, WRITE);
  const { vg } = group;
  if (groups.some((other) => other.vg.name === name)) throw new Failure(`New VG name "${name}" already exists`);
  requireAlone(lvm, vg);
  if (vg.cluster) stopLockspace(lvm, vg);
  vg.name = name;
  commit(lvm, group, vg.lvs);
  if (vg.cluster) await startLockspace(lvm, vg);
  lvm.say(`Volume group "${old}" successfully renamed to "${name}"`);
}

const transfer = (exported: boolean, summary: string): Command => ({
  summary,
  synopsis: ['VG|Tag|Select ...', '-a|--all'],
  options: ['-a, --all  all VGs', SELECT],
  fits: (given) => given.has('all') !== (given.operands.length > 0 || given.has('select')),
  run: (lvm) =>
    eachGroup(lvm, { ...WRITE, exported: !exported }, (group) => {
      const { vg } = group;
      if (!exported && !vg.exported) throw new Failure(`Volume group "${vg.name}" is not exported`);
      if (exported && activeVolumes(lvm.machine, vg).length > 0)
        throw new Failure(`Volume group "${vg.name}" has active logical volumes`);
      Object.assign(vg, { exported, systemId: exported || vg.cluster ? '' : lvm.config.systemId });
      commit(lvm, group);
      lvm.say(`Volume group "${vg.name}" successfully ${exported ? 'exported' : 'imported'}`);
    }),
});

export const groupCommands: Commands = {
  vgcreate: {
    summary: 'Make a volume group of devices',
    synopsis: ['VG_new PV ...'],
    options: [
      '-s, --physicalextentsize=Size[m|UNIT]  the unit in which LVs get space',
      '--systemid=String  its owner, where that is not this host',
      '--shared  for several hosts at once, through lvmlockd',
      LOCK_TYPE,
      AUTOACTIVATION,
      ADD_TAG,
      FORCE,
    ],
    fits: takes(2),
    run: vgcreate,
  },
  vgextend: {
    summary: 'Add devices to a volume group',
    synopsis: ['VG PV ...'],
    options: [FORCE],
    fits: takes(2),
    run: vgextend,
  },
  vgreduce: {
    summary: 'Take physical volumes out of a volume group',
    synopsis: ['VG PV ...', '-a|--all VG', '--removemissing VG'],
    options: ['-a, --all  all that are empty', '--removemissing  all that are gone', FORCE],
    fits: (given) => (given.has('all') || given.has('removemissing') ? takes(1, 1) : takes(2))(given),
    run: vgreduce,
  },
  vgremove: {
    summary: 'Remove volume groups',
    synopsis: ['VG|Tag|Select ...'],
    options: [FORCE, SELECT],
    fits: (given) => takes(1)(given) || given.has('select'),
    run: vgremove,
  },
  vgrename: {
    summary: 'Rename a volume group',
    synopsis: ['VG VG_new', 'String VG_new'],
    fits: takes(2, 2),
    run: vgrename,
  },
  vgexport: transfer(true, 'Give volume groups up, for another host to import'),
  vgimport: transfer(false, 'Take exported volume groups'),
};
