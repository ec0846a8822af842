import { deviceOf, unload } from '../../../../storage/lvm/mapper';
import { type Group, snapshotsOf } from '../../../../storage/lvm/metadata';
import { moveOf } from '../../../../storage/lvm/move';
import type { LogicalVolume } from '../../../../world/lvm';
import type { ParsedArgs } from '../../../kit/options';
import { requireClosed } from '../activation';
import { takes } from '../command';
import { commit } from '../commit';
import { holdLock, requireLock } from '../locks';
import { LvmError, type Session } from '../session';

export const PERMISSION = '-p, --permission=rw|r  whether it can be written to';
export const SKIP = '-k, --setactivationskip=y|n  whether activation passes it over';

/** Removes an LV with its snapshots. What lies in their extents stays there. */
export async function removeVolume(lvm: Session, group: Group, lv: LogicalVolume): Promise<void> {
  const { vg } = group;
  const name = `${vg.name}/${lv.name}`;
  if (moveOf(vg, lv)) throw new LvmError(`Can't remove locked logical volume ${name}.`);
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

export const namesSome = (given: ParsedArgs) => takes(1)(given) || given.has('select');
