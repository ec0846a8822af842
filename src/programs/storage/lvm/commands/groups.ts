import { activeVolumes } from '../../../../storage/lvm/mapper';
import { type Group, writeLabel } from '../../../../storage/lvm/metadata';
import type { PhysicalVolume } from '../../../../world/lvm';
import { type Command, SELECT } from '../command';
import { commit, writeError } from '../commit';
import { LvmError, type Session } from '../session';
import { eachGroup, WRITE } from '../targets';

export const LOCK_TYPE = '--locktype=sanlock|dlm|none  the lock manager of a shared VG';

export function noLockManager(vg: string, type: string): LvmError {
  return new LvmError(
    `VG ${vg} init failed: lock manager ${type} is not running`,
    `Failed to initialize lock args for lock type ${type}`,
  );
}

/** Leaves a PV with its label alone. */
export function release(lvm: Session, { devices }: Group, pv: PhysicalVolume): void {
  const device = devices.get(pv.uuid);
  if (device && !lvm.change((host) => writeLabel(host, device, pv))) throw new LvmError(writeError(device));
}

export const transfer = (exported: boolean, summary: string): Command => ({
  summary,
  synopsis: ['VG|Tag|Select ...', '-a|--all'],
  options: ['-a, --all  all VGs', SELECT],
  fits: (given) => given.has('all') !== (given.operands.length > 0 || given.has('select')),
  run: (lvm) =>
    eachGroup(lvm, { ...WRITE, exported: !exported }, (group) => {
      const { vg } = group;
      if (!exported && !vg.exported) throw new LvmError(`Volume group "${vg.name}" is not exported`);
      if (exported && activeVolumes(lvm.machine, vg).length > 0)
        throw new LvmError(`Volume group "${vg.name}" has active logical volumes`);
      Object.assign(vg, { exported, systemId: exported || vg.cluster ? '' : lvm.config.systemId });
      commit(lvm, group);
      lvm.say(`Volume group "${vg.name}" successfully ${exported ? 'exported' : 'imported'}`);
    }),
});
