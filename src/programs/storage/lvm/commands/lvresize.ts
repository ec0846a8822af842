import { profileOf } from '../../../../machine/distribution/profile';
import { devicePath } from '../../../../storage/devices';
import { readRange, writeRange } from '../../../../storage/io';
import { copiesOf, hasConflictingLock } from '../../../../storage/lockspaces';
import { Config, ConfigError } from '../../../../storage/lvm/config';
import { lengthOf } from '../../../../storage/lvm/layout';
import { deviceOf, extentsPlace, isOpen, loadVolume } from '../../../../storage/lvm/mapper';
import { type Group, isPartial, sizeOf, snapshotsOf } from '../../../../storage/lvm/metadata';
import { moveOf } from '../../../../storage/lvm/move';
import { scan } from '../../../../storage/lvm/scan';
import { WHOLE } from '../../../../storage/medium';
import type { Area, LogicalVolume, VolumeGroup } from '../../../../world/lvm';
import { amountOf, spaceOn } from '../allocation';
import { type Command, FORCE } from '../command';
import { commit } from '../commit';
import { FSADM_MOUNTED } from '../fsadm';
import { lockspaceName } from '../lockd';
import { requireLock } from '../locks';
import { volumeOf } from '../report/fields';
import { roomFor, setLength } from '../resizing';
import { LvmError, type Session } from '../session';
import { sizeText } from '../sizes';
import { namedVolume, WRITE } from '../targets';
import { toStripeBoundary } from './layout-options';

function newExtents(lvm: Session, vg: VolumeGroup, lv: LogicalVolume, space: readonly Area[]): number {
  const old = lengthOf(lv);
  const { sign, extents: amount, isRounded, isShare } = amountOf(lvm, vg, lv, space);
  if (isRounded) lvm.say(`Rounding size to boundary between physical extents: ${sizeText(amount * vg.extentSize)}.`);
  const asked = { '': amount, '+': old + amount, '-': old - amount }[sign];
  const extents = toStripeBoundary(lvm, vg, lv, isShare ? Math.min(asked, old + roomFor(lv, space)) : asked);
  if (extents <= 0)
    throw new LvmError(sign === '-' ? `Unable to reduce ${lv.name} below 1 extent.` : 'New size of 0 not permitted.');
  if (extents === old && !lvm.given.has('resizefs'))
    throw new LvmError(`New size (${extents} extents) matches existing size (${old} extents).`);
  if ((lvm.command === 'lvextend' && extents < old) || (lvm.command === 'lvreduce' && extents > old))
    throw new LvmError(
      `New size given (${extents} extents) not ${extents < old ? 'larger' : 'less'} than existing size (${old} extents)`,
    );
  return extents;
}

async function fsadm(lvm: Session, action: 'check' | 'resize', ...operands: string[]): Promise<void> {
  const path = profileOf(lvm.machine).lvm.fsadm;
  if (lvm.isTest) return;
  await lvm.flush();
  const status = await lvm.process.run([path, ...(lvm.given.has('yes') ? ['--yes'] : []), action, ...operands]);
  if (status !== 0 && status !== FSADM_MOUNTED)
    throw new LvmError(`${path} failed: ${status}`, `Filesystem ${action} failed.`);
}

/** The hosts that share an LV load its new table, each by its own view of the disks. */
function refreshElsewhere(lvm: Session, { vg }: Group, lv: LogicalVolume): void {
  lvm.say(`Refreshing LV /dev//${vg.name}/${lv.name} on other hosts...`);
  try {
    lvm.change(({ world, machine: here }) => {
      for (const { machine } of copiesOf(world, here, lockspaceName(vg.name))) {
        const theirs = scan({ world, machine }, new Config(machine)).groups.find((group) => group.vg.uuid === vg.uuid);
        if (!deviceOf(machine, vg, lv)) continue;
        if (theirs && !isPartial(theirs, lv)) loadVolume({ world, machine }, theirs, lv);
        else lvm.fail('Failed to refresh LV on all hosts.');
      }
    });
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    lvm.fail('Failed to refresh LV on all hosts.');
  }
}

async function confirmReduction(lvm: Session, vg: VolumeGroup, lv: LogicalVolume): Promise<void> {
  const name = `${vg.name}/${lv.name}`;
  lvm.warn(
    `WARNING: Reducing active${isOpen(lvm.machine, vg, lv) ? ' and open' : ''} logical volume to ${sizeText(sizeOf(vg, lv))}.`,
  );
  lvm.warn('THIS MAY DESTROY YOUR DATA (filesystem etc.)');
  if (!lvm.given.has('force'))
    await lvm.confirm(`Do you really want to reduce ${name}?`, `Logical volume ${name} NOT reduced.`);
}

async function resize(lvm: Session): Promise<void> {
  const { given } = lvm;
  const [operand = '', ...paths] = given.operands;
  const { group, lv } = namedVolume(lvm, operand, WRITE);
  const { vg, device, store } = volumeOf(lvm, group, lv);
  const name = `${vg.name}/${lv.name}`;
  if (moveOf(vg, lv)) throw new LvmError(`Can't resize locked logical volume ${name}.`);
  const space = spaceOn(lvm, group, paths);
  const [old, extents] = [lengthOf(lv), newExtents(lvm, vg, lv, space)];
  const shrinks = extents < old;
  requireLock(lvm, vg, lv, shrinks ? 'ex' : 'sh');
  if (shrinks && snapshotsOf(vg, lv).length > 0)
    throw new LvmError('Snapshot origin volumes cannot be reduced in size yet.');
  if (shrinks && store && store.percent * old > 100 * extents)
    throw new LvmError(`Cannot reduce snapshot ${name} below the space that it uses.`);
  if (given.has('resizefs') && !device)
    throw new LvmError(`Logical volume ${name} must be activated before resizing filesystem.`);
  if (lv.striping && !shrinks) lvm.say(`Using stripesize of last segment ${sizeText(lv.striping.size)}`);
  const before = structuredClone(lv);
  setLength(lv, extents, space);

  const filesystem = given.has('resizefs') && !lv.origin && device && devicePath(device);
  const kib = `${sizeOf(vg, lv) / 1024}K`;
  if (filesystem && !given.has('nofsck')) await fsadm(lvm, 'check', filesystem);
  if (shrinks && filesystem) await fsadm(lvm, 'resize', filesystem, kib);
  else if (shrinks && device) await confirmReduction(lvm, vg, lv);
  const isShared = hasConflictingLock(lvm.machine, lockspaceName(vg.name), lv.uuid, 'ex');
  if (isShared) lvm.warn('WARNING: extending LV with a shared lock, other hosts may require LV refresh.');
  // Shorter stripes shift the mapping of all but the first.
  if (shrinks && lv.striping)
    lvm.change((host) =>
      writeRange(extentsPlace(host, group, lv), WHOLE, readRange(extentsPlace(host, group, before), WHOLE)),
    );
  commit(lvm, group, [lv]);
  const told = (count: number) => `${sizeText(count * vg.extentSize)} (${count} extents)`;
  lvm.say(
    `Size of logical volume ${name} ${extents === old ? `unchanged from ${told(old)}` : `changed from ${told(old)} to ${told(extents)}`}.`,
  );
  lvm.say(`Logical volume ${name} successfully resized.`);
  if (isShared && !given.has('lockopt')) refreshElsewhere(lvm, group, lv);
  if (!shrinks && filesystem) await fsadm(lvm, 'resize', filesystem, kib);
}

export const resizing = (summary: string, signs: string): Command => ({
  summary,
  synopsis: [`-L|--size ${signs}Size[m|UNIT] LV`, ...(signs === '[-]' ? [] : ['LV PV ...'])],
  options: [
    `-L, --size=${signs}Size[m|UNIT]  the new size, or with a sign the change`,
    `-l, --extents=${signs}Number[PERCENT]  the same in extents, or in %FREE, %VG, %PVS or %LV`,
    '-r, --resizefs  the file system on it too',
    '-n, --nofsck  without checking that first',
    '--lockopt=skiplv|norefresh  leave it to the other hosts to refresh a shared LV',
    FORCE,
  ],
  fits: ({ has, operands }) =>
    has('size') === has('extents') ? !has('size') && operands.length > 1 : operands.length > 0,
  run: resize,
});

export const lvresizeCommand: Command = resizing('Change the size of a logical volume', '[+|-]');
