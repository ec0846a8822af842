import type { Group } from '../../../../storage/lvm/metadata';
import type { PhysicalVolume } from '../../../../world/lvm';
import { type Command, TAGS, takes } from '../command';
import { commit } from '../commit';
import { retagged } from '../names';
import { LvmError, type Session } from '../session';
import { counted, existing } from './physical';

export function member(lvm: Session, path: string): { group: Group; pv: PhysicalVolume } {
  const { group, pv } = existing(lvm, path);
  if (!group || !pv) throw new LvmError(`Physical volume ${path} not in a volume group.`);
  return { group, pv };
}

function pvchange(lvm: Session, path: string): void {
  const { group, pv } = member(lvm, path);
  pv.allocatable = lvm.flag('allocatable') ?? pv.allocatable;
  pv.tags = retagged(lvm, pv.tags);
  commit(lvm, group);
}

const volumes = (count: number) => `${count} physical volume${count === 1 ? '' : 's'}`;

export const pvchangeCommand: Command = {
  summary: 'Change physical volumes',
  synopsis: ['-x|--allocatable y|n PV ...', '--addtag|--deltag Tag PV ...'],
  options: ['-x, --allocatable=y|n  whether LVs may get its extents', ...TAGS],
  fits: (given) => takes(1)(given) && ['allocatable', 'addtag', 'deltag'].some(given.has),
  run: counted(pvchange, (done, left) => `${volumes(done)} changed / ${volumes(left)} not changed`),
};
