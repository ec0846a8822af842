import { type Command, FORCE, takes } from '../command';
import { commit } from '../commit';
import { lockGlobal } from '../locks';
import type { Session } from '../session';
import { namedGroup, WRITE } from '../targets';
import { addMembers } from './physical';

async function vgextend(lvm: Session): Promise<void> {
  const [name = '', ...paths] = lvm.given.operands;
  await lockGlobal(lvm, 'ex');
  const group = namedGroup(lvm, name, { ...WRITE, partial: true });
  await addMembers(lvm, group, paths);
  commit(lvm, group);
  lvm.say(`Volume group "${group.vg.name}" successfully extended`);
}

export const vgextendCommand: Command = {
  summary: 'Add devices to a volume group',
  synopsis: ['VG PV ...'],
  options: [FORCE],
  fits: takes(2),
  run: vgextend,
};
