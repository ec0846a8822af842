/** lvconvert's work on the copies of an LV. */
import { notSimulated } from '../../../../kernel/support';
import { type Image, imagesOf, lengthOf } from '../../../../storage/lvm/layout';
import { deviceOf, raidPlace } from '../../../../storage/lvm/mapper';
import { type Group, isIntact } from '../../../../storage/lvm/metadata';
import { imageStates, markCurrent } from '../../../../storage/lvm/raid';
import type { LogicalVolume } from '../../../../world/lvm';
import { namedRanges, spaceOn } from '../allocation';
import { commit, requireUnchanged } from '../commit';
import { requireLock } from '../locks';
import { fillImages } from '../resizing';
import { LvmError, type Session } from '../session';
import { namedVolume, WRITE } from '../targets';
import { MOST_IMAGES, typeAsked } from './layout-options';

type Copy = Omit<Image, 'index'> & { readonly isCurrent: boolean };

const blank = (): Copy => ({ data: [], metadata: [], isCurrent: false });

function copiesOf(lvm: Session, group: Group, lv: LogicalVolume): Copy[] {
  if (!lv.images) return [{ data: lv.segments, metadata: [], isCurrent: true }];
  const states = imageStates(raidPlace(lvm, group, lv));
  return imagesOf(lv).map((image) => ({ ...image, isCurrent: isIntact(group, image) && !!states[image.index] }));
}

function convert(
  lvm: Session,
  group: Group,
  lv: LogicalVolume,
  copies: readonly Copy[],
  paths: readonly string[],
): void {
  const { vg } = group;
  const source = copies.find(({ isCurrent }) => isCurrent);
  if (!source) throw new LvmError(`Unable to convert ${vg.name}/${lv.name} without an image that is in-sync.`);
  requireLock(lvm, vg, lv, 'ex');
  requireUnchanged(lvm, group);
  if (copies.length === 1) {
    lv.segments = source.data.map(({ pv, start, extents }) => ({ pv, start, extents }));
    delete lv.images;
  } else {
    // A linear LV gets its superblock beside its data, whichever PVs are named for the new copies.
    const named = spaceOn(lvm, group, paths);
    const own = spaceOn(lvm, group, []).filter(
      ({ pv }) => source.data.some((area) => area.pv === pv) && !named.some((area) => area.pv === pv),
    );
    fillImages(lv, copies, lengthOf(lv), [...own, ...named]);
    lvm.change((host) =>
      markCurrent(
        raidPlace(host, group, lv),
        copies.map(({ isCurrent }) => isCurrent),
      ),
    );
  }
  commit(lvm, group, [lv]);
}

function activeVolume(lvm: Session) {
  const [operand = '', ...paths] = lvm.given.operands;
  const { group, lv } = namedVolume(lvm, operand, { ...WRITE, partial: true });
  const name = `${group.vg.name}/${lv.name}`;
  const named = [...namedRanges(lvm, group, paths).keys()].map(({ uuid }) => uuid);
  if (lv.striping || lv.origin) throw new LvmError(notSimulated('Converting a striped LV or a snapshot'));
  if (!deviceOf(lvm.machine, group.vg, lv)) throw new LvmError(`${name} must be active to perform this operation.`);
  return { group, lv, name, paths, named, copies: copiesOf(lvm, group, lv) };
}

export async function changeMirrors(lvm: Session): Promise<void> {
  const type = typeAsked(lvm, ['linear', 'raid1']);
  const { group, lv, name, paths, named, copies } = activeVolume(lvm);
  const asked = lvm.given.value('mirrors') ?? (type === 'linear' ? '0' : '1');
  const count = Number(asked) + (/^[+-]/.test(asked) ? copies.length : 1);
  if (count < 1 || count > MOST_IMAGES)
    throw new LvmError(`Unable to change the number of images of ${name} to ${count}.`);
  if (count === copies.length) return lvm.warn(`WARNING: ${name} already has image count of ${count}.`);
  const question =
    count === 1
      ? `raid1 LV ${name} to type linear losing all resilience`
      : lv.images
        ? `raid1 LV ${name} to ${count} images ${count > copies.length ? 'enhancing' : 'reducing'} resilience`
        : `linear LV ${name} to raid1 with ${count} images enhancing resilience`;
  await lvm.confirm(`Are you sure you want to convert ${question}?`, `Logical volume ${name} NOT converted.`);
  // Copies on the named PVs go first, then those that are behind.
  const worth = ({ data, isCurrent }: Copy) => (data.some(({ pv }) => named.includes(pv)) ? -1 : Number(isCurrent));
  const kept = count < copies.length ? copies.toSorted((a, b) => worth(b) - worth(a)) : copies;
  convert(
    lvm,
    group,
    lv,
    Array.from({ length: count }, (_, at) => kept[at] ?? blank()),
    count < copies.length ? [] : paths,
  );
  lvm.say(`Logical volume ${name} successfully converted.`);
}

export async function repair(lvm: Session): Promise<void> {
  const { group, lv, name, paths, copies } = activeVolume(lvm);
  if (!lv.images)
    throw new LvmError(`Command on LV ${name} does not accept LV type linear.`, `Command not permitted on LV ${name}.`);
  if (copies.every(({ isCurrent }) => isCurrent))
    return lvm.say(`${name} does not contain devices specified to replace.`);
  await lvm.confirm(
    'Attempt to replace failed RAID images (requires full device resync)?',
    `Logical volume ${name} NOT repaired.`,
  );
  convert(
    lvm,
    group,
    lv,
    copies.map((copy) => (copy.isCurrent ? copy : blank())),
    paths,
  );
  lvm.say(`Faulty devices in ${name} successfully replaced.`);
}
