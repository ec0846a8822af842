/** The restrictions that /etc/fstab puts on a mount, which no fact shows. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { readFstab } from '../../storage/fstab';
import { type Context, type Effects, shownBy } from './effect';

const RESTRICTIONS = ['nodev', 'noexec', 'nosuid'];

export function* mountEffects({ world }: Context): Effects {
  for (const machine of Object.values(world.machines))
    for (const { target, options } of readFstab(machine).entries) {
      const wanted = RESTRICTIONS.filter((option) => options.split(',').includes(option));
      if (wanted.length === 0) continue;

      const filters = wanted.map((option) => `grep -w ${option}`);
      const run = [`findmnt --fstab -no OPTIONS ${quoteIfNeeded(target)}`, ...filters].join(' | ');
      yield shownBy('purpose', `mount options ${target}`, machine.name, run, (all) => ({
        ko: `${all}의 /etc/fstab에서 ${target} 항목에 ${wanted.join(', ')} 옵션이 있습니다.`,
        en: `/etc/fstab of ${all} mounts ${target} with ${wanted.join(', ')}.`,
      }));
    }
}
