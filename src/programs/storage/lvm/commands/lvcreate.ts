import { writeBack } from '../../../../storage/cache';
import { readRange, writeContent } from '../../../../storage/io';
import { deviceOf, extentsPlace, raidPlace } from '../../../../storage/lvm/mapper';
import { freeExtents, type Group, volumeNamed } from '../../../../storage/lvm/metadata';
import { markCurrent } from '../../../../storage/lvm/raid';
import { isListed } from '../../../../storage/lvm/volume-lists';
import { WHOLE } from '../../../../storage/medium';
import type { LogicalVolume, VolumeGroup } from '../../../../world/lvm';
import { UsageError } from '../../../kit/options';
import { ACTIVATE, IGNORE_SKIP, setActive } from '../activation';
import { amountOf, spaceOn } from '../allocation';
import { ADD_TAG, AUTOACTIVATION, type Command, takes } from '../command';
import { commit, requireUnchanged } from '../commit';
import { holdLock, requireLock } from '../locks';
import { checkNewVolumeName, newUuid, retagged, splitName } from '../names';
import { roomFor, setLength } from '../resizing';
import { LvmError, type Session } from '../session';
import { sizeText } from '../sizes';
import { namedGroup, WRITE } from '../targets';
import { confirmWiping } from '../wiping';
import { LAYOUT, layoutAsked, TYPE, toStripeBoundary } from './layout-options';
import { PERMISSION, SKIP } from './volumes';

const NOT_WIPED = 'Aborting. Failed to wipe start of new LV.';

function nameFor({ given }: Session, vg: VolumeGroup): string {
  const numbers = vg.lvs.map(({ name }) => Number(/^lvol(\d+)$/.exec(name)?.[1] ?? -1));
  const [first, second] = splitName(given.value('name') ?? `lvol${Math.max(-1, ...numbers) + 1}`);
  if (second !== undefined && first !== vg.name)
    throw new UsageError(`Please use a single volume group name ("${vg.name}" or "${first}").`);
  checkNewVolumeName(vg, second ?? first);
  return second ?? first;
}

function giveExtents(lvm: Session, group: Group, lv: LogicalVolume): void {
  const { vg } = group;
  const space = spaceOn(lvm, group, lvm.given.operands.slice(1));
  const { extents: asked, isRounded, isShare } = amountOf(lvm, vg, lv, space);
  const extents = isShare ? Math.min(asked, roomFor(lv, space)) : asked;
  if (extents === 0 && isShare)
    throw new LvmError('Calculated size of logical volume is 0 extents. Needs to be larger.');
  if (extents === 0) throw new UsageError(`--${lvm.given.has('size') ? 'size' : 'extents'} may not be zero.`);
  if (isRounded) lvm.say(`Rounding up size to full physical extent ${sizeText(extents * vg.extentSize)}`);
  if (extents > freeExtents(vg))
    throw new LvmError(
      `Volume group "${vg.name}" has insufficient free space (${freeExtents(vg)} extents): ${extents} required.`,
    );
  const pvs = new Set(space.map(({ pv }) => pv)).size;
  if (lv.striping && lv.striping.stripes > pvs)
    throw new LvmError(
      `Number of stripes (${lv.striping.stripes}) must not exceed number of physical volumes (${pvs})`,
    );
  setLength(lv, toStripeBoundary(lvm, vg, lv, extents), space);
  vg.lvs.push(lv);
}

function makeSnapshot(lvm: Session, group: Group, lv: LogicalVolume): void {
  const { vg } = group;
  const origin = volumeNamed(vg, lv.origin);
  if (!origin) throw new LvmError(`Snapshot origin LV ${lv.origin} not found in Volume group ${vg.name}.`);
  if (origin.origin) throw new LvmError('Snapshots of snapshots are not supported.');
  requireLock(lvm, vg, origin, 'ex');
  giveExtents(lvm, group, lv);
  requireUnchanged(lvm, group);
  const active = deviceOf(lvm.machine, vg, origin);
  const failure = lvm.change((host) => {
    // The file system is frozen for the moment, which empties its cache.
    if (active) writeBack({ ...host, device: active.name });
    return writeContent(extentsPlace(host, group, lv), {
      kind: 'exceptions',
      extents: readRange(extentsPlace(host, group, origin), WHOLE),
      used: 0,
    });
  });
  if (failure) throw new LvmError('Aborting. Failed to wipe snapshot exception store.');
  if (active) holdLock(lvm, vg, origin, 'ex');
  commit(lvm, group, [origin]);
}

/** Extents keep what an earlier LV left in them. */
async function wipeStart(lvm: Session, group: Group, lv: LogicalVolume): Promise<void> {
  const name = `${group.vg.name}/${lv.name}`;
  if (lvm.flag('zero') === false || !lv.writable) return lvm.warn(`WARNING: Logical volume ${name} not zeroed.`);
  if (!isListed(lvm.config, 'volume_list', group.vg, lv))
    throw new LvmError(`Volume ${name} is not active locally (volume_list activation filter?).`, NOT_WIPED);
  if (lvm.flag('wipesignatures') ?? true)
    await confirmWiping(
      lvm,
      `/dev/${name}`,
      (host) => extentsPlace(host, group, lv),
      `Failed to wipe signatures on logical volume ${name}.`,
      NOT_WIPED,
    );
  requireUnchanged(lvm, group);
  if (!lvm.isTest && lvm.change((host) => writeContent(extentsPlace(host, group, lv), null)))
    throw new LvmError(NOT_WIPED);
}

async function makeVolume(lvm: Session, group: Group, lv: LogicalVolume): Promise<void> {
  giveExtents(lvm, group, lv);
  if (lv.images) lvm.change((host) => markCurrent(raidPlace(host, group, lv), [true]));
  try {
    // Before the metadata is written, so that ^C at the question leaves nothing behind.
    await wipeStart(lvm, group, lv);
  } catch (error) {
    if (!(error instanceof LvmError)) throw error;
    // LVM has made the LV by then, and removes it again: the sequence number and the archive show it.
    commit(lvm, group);
    group.vg.lvs.pop();
    commit(lvm, group);
    throw error;
  }
  commit(lvm, group);
  setActive(lvm, group, lv, lvm.given.value('activate') ?? 'y');
}

export const lvcreate: Command = {
  summary: 'Make a logical volume, or a snapshot of one',
  synopsis: ['-L|--size Size[m|UNIT] VG [ PV ... ]', '-s|--snapshot -L|--size Size[m|UNIT] LV [ PV ... ]'],
  options: [
    '-L, --size=Size[m|UNIT]  its size',
    '-l, --extents=Number[PERCENT]  its size in extents, or in %FREE, %VG, %PVS or %ORIGIN',
    '-n, --name=String  its name',
    '-s, --snapshot  keep what an LV holds now',
    TYPE,
    ...LAYOUT,
    '-W, --wipesignatures=y|n  whether to ask about what lay there before',
    '-Z, --zero=y|n  whether to clear its beginning',
    ACTIVATE,
    IGNORE_SKIP,
    PERMISSION,
    SKIP,
    AUTOACTIVATION,
    ADD_TAG,
  ],
  fits: (given) =>
    given.has('size') !== given.has('extents') && (takes(1)(given) || !!given.value('name')?.includes('/')),
  async run(lvm) {
    const { given } = lvm;
    const [groupName, origin] = splitName(given.operands[0] ?? splitName(given.value('name') ?? '')[0]);
    const isSnapshot = given.has('snapshot') || given.value('type') === 'snapshot';
    if (isSnapshot !== (origin !== undefined))
      throw new UsageError(
        isSnapshot ? 'The origin name should include the volume group.' : 'Volume group name expected (no slash).',
      );
    const layout = layoutAsked(lvm);
    const group = namedGroup(lvm, groupName, WRITE);
    const lv: LogicalVolume = {
      name: nameFor(lvm, group.vg),
      uuid: newUuid(lvm),
      createdOn: lvm.machine.hostname,
      createdAt: Math.floor(lvm.time / 1000),
      writable: given.value('permission') !== 'r',
      autoactivation: lvm.flag('setautoactivation') ?? true,
      activationSkip: lvm.flag('setactivationskip') ?? false,
      tags: retagged(lvm),
      segments: [],
      ...layout,
      ...(origin && { origin }),
    };
    await (isSnapshot ? makeSnapshot : makeVolume)(lvm, group, lv);
    lvm.say(`Logical volume "${lv.name}" created.`);
  },
};
