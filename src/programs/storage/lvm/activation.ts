import { notSimulated } from '../../../kernel/support';
import { traceRefused } from '../../../kernel/trace';
import { devicesOn, freeMapperDevice, isMounted } from '../../../storage/devices';
import {
  activateVolume,
  deviceOf,
  isClaimed,
  isNameTaken,
  isOpen,
  mappingOf,
  unload,
} from '../../../storage/lvm/mapper';
import { familyOf, type Group, hasIntactImage, isPartial } from '../../../storage/lvm/metadata';
import { moveOf } from '../../../storage/lvm/move';
import { hasDuplicates } from '../../../storage/lvm/scan';
import { nodeAt } from '../../../storage/lvm/text';
import { isAutomatic, isListed } from '../../../storage/lvm/volume-lists';
import type { LogicalVolume, VolumeGroup } from '../../../world/lvm';
import { holdLock } from './locks';
import { LvmError, type Session } from './session';

export const ACTIVATE =
  '-a, --activate=y|n|ay|ey|sy|ly|en|ln  activate or not; a: as at boot; in a shared VG e: exclusively, s: shared';
export const IGNORE_SKIP = '-K, --ignoreactivationskip  also LVs that are marked to be skipped';
export const ACTIVATION = [
  ACTIVATE,
  IGNORE_SKIP,
  '--activationmode=partial|degraded|complete  degraded: also raid1 LVs that lack a copy; partial: all',
  '-P, --partial  as --activationmode partial',
  '--refresh  load active LVs anew from the metadata',
];

export const isOff = (mode: string | undefined): boolean => mode?.includes('n') ?? false;

export function requireClosed({ machine }: Session, vg: VolumeGroup, lv: LogicalVolume): void {
  const device = deviceOf(machine, vg, lv);
  if (!device || !isOpen(machine, vg, lv)) return;
  const how = isMounted(machine, device)
    ? 'contains a filesystem in use'
    : devicesOn(machine, device.name).length > 0
      ? 'is used by another device'
      : 'in use';
  throw new LvmError(`Logical volume ${vg.name}/${lv.name} ${how}.`);
}

function deactivate(lvm: Session, { vg }: Group, lv: LogicalVolume): void {
  const family = familyOf(vg, lv);
  for (const each of family) requireClosed(lvm, vg, each);
  for (const each of family) lvm.change((host) => unload(host, vg, each));
  holdLock(lvm, vg, lv, null);
}

function warnOfUnusable(lvm: Session, list: string): void {
  for (const item of [nodeAt(lvm.config.given, `activation/${list}`)].flat()) {
    if (item === '' || typeof item === 'number')
      lvm.print(`Ignoring ${item === '' ? 'empty' : 'invalid'} string in config file activation/${list}.`);
  }
}

function activate(lvm: Session, group: Group, lv: LogicalVolume, mode: string): void {
  const { given, config } = lvm;
  const { vg } = group;
  const name = `${vg.name}/${lv.name}`;
  if (lv.activationSkip && !given.has('ignoreactivationskip')) return;
  if (mode.includes('a')) warnOfUnusable(lvm, 'auto_activation_volume_list');
  if (mode.includes('a') && !isAutomatic(config, vg, lv)) return;

  warnOfUnusable(lvm, 'volume_list');
  if (!isListed(config, 'volume_list', vg, lv)) {
    traceRefused('owner.unlisted', lvm.machine.name, name);
    return;
  }
  if (hasDuplicates(lvm.scan(), group)) {
    traceRefused('volume-group.duplicate', lvm.machine.name, vg.name);
    throw new LvmError(`Cannot activate LVs in VG ${vg.name} while PVs appear on duplicate devices.`);
  }
  const leniency = given.has('partial')
    ? 'partial'
    : (given.value('activationmode') ?? (config.text('activation/activation_mode') || 'degraded'));
  if (isPartial(group, lv) && leniency !== 'partial' && !(leniency === 'degraded' && hasIntactImage(group, lv))) {
    traceRefused('volume-group.partial', lvm.machine.name, vg.name);
    throw new LvmError(`Refusing activation of partial LV ${name}.  Use '--activationmode partial' to override.`);
  }
  if (isNameTaken(lvm.machine, vg, lv))
    throw new LvmError(`device-mapper: create ioctl on ${mappingOf(vg.name, lv.name)} failed: Device or resource busy`);
  if (isClaimed(lvm.machine, group, lv)) {
    const { major, minor } = freeMapperDevice(lvm.machine);
    throw new LvmError(`device-mapper: reload ioctl on  (${major}:${minor}) failed: Device or resource busy`);
  }
  const isShared = mode.includes('s');
  if (isShared && vg.cluster && (lv.images || familyOf(vg, lv).length > 1))
    throw new LvmError(
      `Shared activation not compatible with LV type ${lv.images ? 'raid1' : 'snapshot'} of ${name}`,
      `Failed to lock logical volume ${name}.`,
    );
  if (isShared && vg.cluster && moveOf(vg, lv)) throw new LvmError(notSimulated('Shared activation during a pvmove'));
  holdLock(lvm, vg, lv, isShared ? 'sh' : 'ex');
  if (!deviceOf(lvm.machine, vg, lv)) lvm.change((host) => activateVolume(host, group, lv));
}

/** Does what a value of `--activate` asks for. */
export function setActive(lvm: Session, group: Group, lv: LogicalVolume, mode: string): void {
  if (isOff(mode)) deactivate(lvm, group, lv);
  else activate(lvm, group, lv, mode);
}

export function refresh(lvm: Session, group: Group, lv: LogicalVolume): void {
  if (!deviceOf(lvm.machine, group.vg, lv)) return;
  if (isPartial(group, lv) && !hasIntactImage(group, lv))
    throw new LvmError(
      `Refusing refresh of partial LV ${group.vg.name}/${lv.name}. Use '--activationmode partial' to override.`,
    );
  lvm.change((host) => activateVolume(host, group, lv));
}
