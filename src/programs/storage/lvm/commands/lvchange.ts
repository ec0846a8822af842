import type { Group } from '../../../../storage/lvm/metadata';
import type { LogicalVolume } from '../../../../world/lvm';
import { ACTIVATION, isOff, refresh, setActive } from '../activation';
import { AUTOACTIVATION, type Command, SELECT, TAGS } from '../command';
import { commit } from '../commit';
import { requireLock } from '../locks';
import { retagged, splitName } from '../names';
import { LvmError, type Session } from '../session';
import { eachVolume } from '../targets';
import { namesSome, PERMISSION, SKIP } from './volumes';

const PROPERTIES = ['permission', 'setactivationskip', 'setautoactivation', 'addtag', 'deltag'];

function changeProperties(lvm: Session, group: Group, lv: LogicalVolume): void {
  const name = `${group.vg.name}/${lv.name}`;
  const permission = lvm.given.value('permission');
  if (permission === (lv.writable ? 'rw' : 'r'))
    throw new LvmError(`Logical volume ${name} is already ${lv.writable ? 'writable' : 'read only'}.`);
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

export const lvchangeCommand: Command = {
  summary: 'Activate or change logical volumes',
  synopsis: ['-a|--activate y|n|ay', '--refresh', '-p|--permission rw|r'].map((form) => `${form} VG|LV|Tag|Select ...`),
  options: [...ACTIVATION, PERMISSION, SKIP, AUTOACTIVATION, ...TAGS, SELECT],
  fits: (given) => namesSome(given) && [...PROPERTIES, 'activate', 'refresh'].some(given.has),
  run: lvchange,
};
