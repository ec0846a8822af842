import { type Command, takes } from '../command';
import { commit } from '../commit';
import { lockGlobal, requireAlone, startLockspace, stopLockspace } from '../locks';
import { checkNewGroupName, splitName } from '../names';
import { LvmError, type Session } from '../session';
import { admit, namedGroup, WRITE } from '../targets';

async function vgrename(lvm: Session): Promise<void> {
  const [old = '', name = ''] = lvm.given.operands.map((operand) => splitName(operand).filter(Boolean).join('/'));
  if (old === name) throw new LvmError('Old and new volume group names must differ');
  checkNewGroupName(lvm, name);
  await lockGlobal(lvm, 'ex');
  const { groups } = lvm.scan();
  const byUuid = groups.find(({ vg }) => vg.uuid === old);
  if (byUuid) lvm.say(`Processing VG ${byUuid.vg.name} because of matching UUID ${old}`);
  const group = byUuid ? admit(lvm, byUuid, WRITE) : namedGroup(lvm, old, WRITE);
  const { vg } = group;
  if (groups.some((other) => other.vg.name === name)) throw new LvmError(`New VG name "${name}" already exists`);
  requireAlone(lvm, vg);
  if (vg.cluster) stopLockspace(lvm, vg);
  vg.name = name;
  commit(lvm, group, vg.lvs);
  if (vg.cluster) await startLockspace(lvm, vg);
  lvm.say(`Volume group "${old}" successfully renamed to "${name}"`);
}

export const vgrenameCommand: Command = {
  summary: 'Rename a volume group',
  synopsis: ['VG VG_new', 'String VG_new'],
  fits: takes(2, 2),
  run: vgrename,
};
