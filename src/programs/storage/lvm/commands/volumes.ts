import { deviceOf, isOpen, unload } from '../../../../storage/lvm/mapper';
import { type Group, snapshotsOf, volumeNamed } from '../../../../storage/lvm/metadata';
import type { LogicalVolume } from '../../../../world/lvm';
import type { Given } from '../../../kit/options';
import { ACTIVATION, isOff, refresh, requireClosed, setActive } from '../activation';
import { AUTOACTIVATION, type Commands, FORCE, SELECT, TAGS, takes } from '../command';
import { commit } from '../commit';
import { holdLock, requireLock } from '../locks';
import { checkNewVolumeName, retagged, splitName } from '../names';
import { volumeOf } from '../report/fields';
import { Failure, Misuse, type Session } from '../session';
import { eachVolume, namedGroup, WRITE } from '../targets';

export const PERMISSION = '-p, --permission=rw|r  whether it can be written to';
export const SKIP = '-k, --setactivationskip=y|n  whether activation passes it over';
const PROPERTIES = ['permission', 'setactivationskip', 'setautoactivation', 'addtag', 'deltag'];

/** Removes an LV with its snapshots. What lies in their extents stays there. */
export async function removeVolume(lvm: Session, group: Group, lv: LogicalVolume): Promise<void> {
  const { vg } = group;
  const name = `${vg.name}/${lv.name}`;
  const snapshots = snapshotsOf(vg, lv);
  const gone = [...snapshots, lv];
  const requireFree = () => {
    for (const each of gone) requireClosed(lvm, vg, each);
    requireLock(lvm, vg, lv, 'ex');
  };
  requireFree();
  if (deviceOf(lvm.machine, vg, lv) && !lvm.given.has('force')) {
    const what =
      snapshots.length > 0
        ? `origin logical volume ${name} with ${snapshots.length} snapshot(s)`
        : `logical volume ${name}`;
    await lvm.confirm(`Do you really want to remove active ${what}?`, `Logical volume ${name} not removed.`);
    requireFree();
  }
  vg.lvs = vg.lvs.filter((each) => !gone.includes(each));
  commit(
    lvm,
    group,
    vg.lvs.filter((each) => each.name === lv.origin),
  );
  if (!lv.origin) holdLock(lvm, vg, lv, null);
  for (const each of gone) {
    lvm.change((host) => unload(host, vg, each));
    lvm.say(`Logical volume "${each.name}" successfully removed.`);
  }
}

function changeProperties(lvm: Session, group: Group, lv: LogicalVolume): void {
  const name = `${group.vg.name}/${lv.name}`;
  const permission = lvm.given.value('permission');
  if (permission === (lv.writable ? 'rw' : 'r'))
    throw new Failure(`Logical volume ${name} is already ${lv.writable ? 'writable' : 'read only'}.`);
  requireLock(lvm, group.vg, lv, 'ex');
  if (permission) lv.writable = permission === 'rw';
  lv.activationSkip = lvm.flag('setactivationskip') ?? lv.activationSkip;
  lv.autoactivation = lvm.flag('setautoactivation') ?? lv.autoactivation;
  lv.tags = retagged(lvm, lv.tags);
  commit(lvm, group, [lv]);
  lvm.say(`Logical volume ${name} changed.`);
}

function lvchange(lvm: Session): Promise<void> {
  const { given } = lvm;
  const mode = given.value('activate');
  const writes = PROPERTIES.some(given.has);
  return eachVolume(lvm, { writes, activeForeign: !writes && isOff(mode) }, async (group, lv) => {
    if (writes) changeProperties(lvm, group, lv);
    if (given.has('refresh')) refresh(lvm, group, lv);
    if (mode === undefined) return;
    if (lv.origin) {
      if (!given.operands.some((operand) => splitName(operand)[1] === lv.name)) return;
      const [name, origin] = [lv.name, lv.origin].map((each) => `${group.vg.name}/${each}`);
      await lvm.confirm(
        `Change of snapshot ${name} will also change its origin ${origin}. Proceed?`,
        `Logical volume ${name} not changed.`,
      );
    }
    setActive(lvm, group, lv, mode);
  });
}

function lvrename(lvm: Session): void {
  const names = lvm.given.operands.map(splitName);
  const [old = '', name = ''] = names.slice(-2).map(([first, second]) => second ?? first);
  const groups = new Set(names.filter(([, lv], at) => lv !== undefined || at === names.length - 3).map(([vg]) => vg));
  const [groupName, other] = groups;
  if (groupName === undefined) throw new Misuse('Please provide a valid volume group name');
  if (other !== undefined)
    throw new Misuse(`Logical volume names must have the same volume group ("${groupName}" or "${other}")`);
  if (old === name) throw new Misuse('Old and new logical volume names must differ');
  const group = namedGroup(lvm, groupName, WRITE);
  const { vg } = group;
  const lv = volumeNamed(vg, old);
  if (!lv) throw new Failure(`Existing logical volume "${old}" not found in volume group "${vg.name}"`);
  checkNewVolumeName(vg, name);
  requireLock(lvm, vg, lv, 'ex');
  for (const snapshot of snapshotsOf(vg, lv)) snapshot.origin = name;
  lv.name = name;
  commit(lvm, group, [lv]);
  lvm.say(`Renamed "${old}" to "${name}" in volume group "${vg.name}"`);
}

function merge(lvm: Session, group: Group, lv: LogicalVolume): void {
  const { vg, origin, store, open } = volumeOf(lvm, group, lv);
  const [name, target] = [lv.name, lv.origin].map((each) => `${vg.name}/${each}`);
  if (!origin) throw new Failure(`${name} is not a mergeable logical volume.`);
  if (store?.invalid) throw new Failure(`Unable to merge invalidated snapshot LV ${name}.`);
  const earlier = snapshotsOf(vg, origin).find(({ merging }) => merging);
  if (earlier)
    throw new Failure(
      `Cannot merge snapshot ${name} into the origin ${target} with merging snapshot ${vg.name}/${earlier.name}.`,
    );
  requireLock(lvm, vg, lv, 'ex');
  lv.merging = true;
  commit(lvm, group);
  if (isOpen(lvm.machine, vg, origin)) lvm.say('Delaying merge since origin is open.');
  else if (open) lvm.say('Delaying merge since snapshot is open.');
  refresh(lvm, group, origin);
  if (vg.lvs.includes(lv)) lvm.say(`Merging of snapshot ${name} will occur on next activation of ${target}.`);
  else lvm.say(`Merging of volume ${name} started.`, `${target}: Merged: 100.00%`);
}

const namesSome = (given: Given) => takes(1)(given) || given.has('select');

export const volumeCommands: Commands = {
  lvchange: {
    summary: 'Activate or change logical volumes',
    synopsis: ['-a|--activate y|n|ay', '--refresh', '-p|--permission rw|r'].map(
      (form) => `${form} VG|LV|Tag|Select ...`,
    ),
    options: [...ACTIVATION, PERMISSION, SKIP, AUTOACTIVATION, ...TAGS, SELECT],
    fits: (given) => namesSome(given) && [...PROPERTIES, 'activate', 'refresh'].some(given.has),
    run: lvchange,
  },
  lvremove: {
    summary: 'Remove logical volumes',
    synopsis: ['VG|LV|Tag|Select ...'],
    options: [FORCE, SELECT],
    fits: namesSome,
    run: (lvm) => eachVolume(lvm, { ...WRITE, partial: true }, (group, lv) => removeVolume(lvm, group, lv)),
  },
  lvrename: {
    summary: 'Rename a logical volume',
    synopsis: ['VG LV LV_new', 'LV LV_new'],
    fits: takes(2, 3),
    run: lvrename,
  },
  lvconvert: {
    summary: 'Put a logical volume back to one of its snapshots',
    synopsis: ['--merge LV ...'],
    options: ['--merge, --mergesnapshot  the origin gets what the snapshot holds, and the snapshot goes'],
    fits: (given) => takes(1)(given) && given.has('merge'),
    run: (lvm) => eachVolume(lvm, WRITE, (group, lv) => merge(lvm, group, lv)),
  },
};
