import { keepBackups } from '../backup';
import { type Command, FORCE, SELECT, takes } from '../command';
import { requireUnchanged } from '../commit';
import { lockGlobal, requireAlone, stopLockspace } from '../locks';
import type { Session } from '../session';
import { eachGroup, WRITE } from '../targets';
import { release } from './groups';
import { removeVolume } from './volumes';

async function vgremove(lvm: Session): Promise<void> {
  const { given } = lvm;
  await lockGlobal(lvm, 'ex');
  await eachGroup(lvm, { ...WRITE, partial: given.has('force') }, async (group) => {
    const { vg } = group;
    requireAlone(lvm, vg);
    if (vg.lvs.length > 0 && !given.has('force'))
      await lvm.confirm(
        `Do you really want to remove volume group "${vg.name}" containing ${vg.lvs.length} logical volumes?`,
        `Volume group "${vg.name}" not removed`,
      );
    while (vg.lvs[0]) await removeVolume(lvm, group, vg.lvs[0]);
    requireUnchanged(lvm, group);
    for (const pv of vg.pvs) release(lvm, group, pv);
    if (vg.cluster) stopLockspace(lvm, vg);
    keepBackups(lvm, vg, undefined);
    lvm.say(`Volume group "${vg.name}" successfully removed`);
  });
}

export const vgremoveCommand: Command = {
  summary: 'Remove volume groups',
  synopsis: ['VG|Tag|Select ...'],
  options: [FORCE, SELECT],
  fits: (given) => takes(1)(given) || given.has('select'),
  run: vgremove,
};
