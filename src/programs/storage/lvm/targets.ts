/** Which VGs, LVs and PVs a command is about, and whether this host may touch them. */

import { tracePassed, traceRefused } from '../../../kernel/trace';
import { activeVolumes } from '../../../storage/lvm/mapper';
import { type Group, missingPvs, volumeNamed } from '../../../storage/lvm/metadata';
import { groupOf } from '../../../storage/lvm/scan';
import type { LogicalVolume, VolumeGroup } from '../../../world/lvm';
import { UsageError } from '../../kit/options';
import { isStarted, lockGlobal, usesLockd } from './locks';
import { splitName } from './names';
import { type Row, rowsOf } from './report/rows';
import { selection } from './report/selection';
import { LvmError, type Session } from './session';

/** What a command wants of a VG. */
export interface Intent {
  readonly writes?: boolean;
  /** It may go on although the VG is exported; lacks PVs; is another host's with LVs active here; has no lockspace. */
  readonly exported?: boolean;
  readonly partial?: boolean;
  readonly activeForeign?: boolean;
  readonly unlocked?: boolean;
}

export const READ: Intent = { exported: true, activeForeign: true };
export const WRITE: Intent = { writes: true };

/** Why a VG is none of this host's business: said only to who names it. */
function whyHidden(lvm: Session, vg: VolumeGroup, intent: Intent): string | undefined {
  const { config, given, machine } = lvm;
  if (vg.cluster && !usesLockd(lvm) && !given.has('shared') && !intent.unlocked) {
    traceRefused('lock.no-lvmlockd', machine.name, vg.name);
    return `Cannot access VG ${vg.name} with lock type dlm that requires lvmlockd.`;
  }
  if (vg.exported && !intent.exported) {
    traceRefused('volume-group.exported', machine.name, vg.name);
    return `Volume group ${vg.name} is exported`;
  }
  if (!config.isForeign(vg.systemId) || given.has('foreign')) return undefined;

  traceRefused('owner.foreign', machine.name, vg.name, vg.systemId);
  const local = config.systemId ? `local system ID ${config.systemId}` : 'unknown local system ID';
  const refusal = `Cannot access VG ${vg.name} with system ID ${vg.systemId} with ${local}.`;
  if (activeVolumes(lvm.machine, vg).length > 0) {
    lvm.warnOnce(
      `WARNING: Found LVs active in VG ${vg.name} with foreign system ID ${vg.systemId}.  Possible data corruption.`,
    );
    return intent.activeForeign ? undefined : refusal;
  }
  if (!config.systemId) lvm.warnOnce(refusal);
  return refusal;
}

export function admit(lvm: Session, group: Group, intent: Intent): Group {
  const { vg } = group;
  const hidden = whyHidden(lvm, vg, intent);
  if (hidden) throw new LvmError(hidden);
  if (vg.systemId) tracePassed('owner', lvm.machine.name);
  if (vg.cluster && usesLockd(lvm) && !intent.unlocked && !isStarted(lvm, vg)) {
    if (intent.writes) throw new LvmError(`Cannot access VG ${vg.name} due to failed lock.`);
    lvm.warnOnce(`Reading VG ${vg.name} without a lock.`);
  }
  const missing = missingPvs(group);
  for (const { uuid, hint } of missing)
    lvm.warnOnce(
      `WARNING: Couldn't find device with uuid ${uuid}.`,
      `WARNING: VG ${vg.name} is missing PV ${uuid} (last written to ${hint}).`,
    );
  if (missing.length > 0 && intent.writes && !intent.partial)
    throw new LvmError(
      `Cannot change VG ${vg.name} while PVs are missing.`,
      'See vgreduce --removemissing and vgextend --restoremissing.',
      `Cannot process volume group ${vg.name}`,
    );
  return group;
}

export function namedGroup(lvm: Session, operand: string, intent: Intent): Group {
  const [name, volume] = splitName(operand);
  if (volume !== undefined) throw new UsageError(`Invalid volume group name ${name}/${volume}.`);
  const all = lvm.scan().groups.filter(({ vg }) => vg.name === name);
  const own = all.filter(({ vg }) => !lvm.config.isForeign(vg.systemId));
  if (own.length > 1)
    throw new LvmError(
      `Multiple VGs found with the same name: skipping ${name}`,
      'Use --select vg_uuid=<uuid> in place of the VG name.',
    );
  const group = own[0] ?? all[0];
  if (!group) {
    traceRefused('volume-group.unseen', lvm.machine.name, name);
    throw new LvmError(`Volume group "${name}" not found`, `Cannot process volume group ${name}`);
  }
  tracePassed('volume-group', lvm.machine.name);
  return admit(lvm, group, intent);
}

export function volumeIn({ machine }: Session, { vg }: Group, name: string): LogicalVolume {
  const lv = volumeNamed(vg, name);
  if (!lv) {
    traceRefused('volume-group.no-volume', machine.name, vg.name, name);
    throw new LvmError(`Failed to find logical volume "${vg.name}/${name}"`);
  }
  return lv;
}

export function namedVolume(lvm: Session, operand: string, intent: Intent): { group: Group; lv: LogicalVolume } {
  const [vg, name] = splitName(operand);
  if (name === undefined) throw new UsageError('Please specify a logical volume path.');
  const group = namedGroup(lvm, vg, intent);
  return { group, lv: volumeIn(lvm, group, name) };
}

async function visibleGroups(lvm: Session, intent: Intent): Promise<Group[]> {
  await lockGlobal(lvm, 'sh');
  return lvm.scan().groups.filter(({ vg }) => !whyHidden(lvm, vg, intent));
}

/** The operands, of which `@tag` stands for all that have the tag; none at all is a bare `@`, which stands for everything. */
const operandsOf = ({ given }: Session) => new Set(given.operands.length > 0 ? given.operands : ['@']);
const hasTag = (operand: string, tags: readonly string[]) => operand === '@' || tags.includes(operand.slice(1));

export async function eachGroup(lvm: Session, intent: Intent, work: (group: Group) => unknown): Promise<void> {
  const { fits, level } = selection(lvm, 'vg');
  await lvm.each(operandsOf(lvm), async (operand) => {
    const groups = operand.startsWith('@')
      ? (await visibleGroups(lvm, intent)).filter(({ vg }) => hasTag(operand, vg.tags))
      : [namedGroup(lvm, operand, intent)];
    await lvm.each(groups, (group) => rowsOf({ group }, level).some(fits) && work(admit(lvm, group, intent)));
  });
}

export async function eachVolume(
  lvm: Session,
  intent: Intent,
  work: (group: Group, lv: LogicalVolume) => unknown,
): Promise<void> {
  const { fits, level } = selection(lvm, 'lv');
  await lvm.each(operandsOf(lvm), async (operand) => {
    const isTag = operand.startsWith('@');
    const [groupName, name] = isTag ? ['', undefined] : splitName(operand);
    await lvm.each(isTag ? await visibleGroups(lvm, intent) : [namedGroup(lvm, groupName, intent)], (group) => {
      const { vg } = admit(lvm, group, intent);
      const named =
        name === undefined
          ? vg.lvs.filter((lv) => !isTag || hasTag(operand, [...vg.tags, ...lv.tags]))
          : [volumeIn(lvm, group, name)];
      // A snapshot may have gone with its origin.
      return lvm.each(named, (lv) => vg.lvs.includes(lv) && rowsOf({ group, lv }, level).some(fits) && work(group, lv));
    });
  });
}

/** PVs of groups first, missing ones too; then those in none, and with `--all` the devices that could be PVs. */
export async function physicalRows(lvm: Session, operands = operandsOf(lvm)): Promise<Row[]> {
  const groups = await visibleGroups(lvm, READ);
  const found = lvm.scan();
  const loose = lvm.given.has('all') ? found.devices.filter(({ excluded }) => !excluded) : found.pvs;
  const all: Row[] = [
    ...groups.flatMap((group) => rowsOf({ group: admit(lvm, group, READ) }, 'pv')),
    ...loose.filter((each) => !groupOf(found, each)).map(({ device, label }) => ({ device, label })),
  ];
  const rows: Row[] = [];
  await lvm.each(operands, (operand) => {
    if (operand.startsWith('@')) return rows.push(...all.filter(({ pv }) => hasTag(operand, pv?.tags ?? [])));
    const named = lvm.deviceAt(operand, found);
    if (named?.excluded) throw new LvmError(`Cannot use ${operand}: ${named.excluded}`);
    const row = named && all.find(({ device }) => device?.name === named.device.name);
    if (!row) throw new LvmError(`Failed to find physical volume "${operand}".`);
    return rows.push(row);
  });
  const { fits, level } = selection(lvm, 'pv');
  return rows.filter((row) => rowsOf(row, level).some(fits));
}
