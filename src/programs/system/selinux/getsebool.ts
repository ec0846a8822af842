import { exists } from '../../../machine/files';
import { BOOLEANS, ENFORCE, isOn } from '../../../machine/selinux/mode';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { isKnown, unsimulatedBoolean } from './booleans';
import { refuse } from './refuse';

export const getsebool: Program = (process) =>
  withOptions(process, optionList('all: -a'), async (given) => {
    const names = given.has('all') ? BOOLEANS : given.operands;
    if (!exists(process.machine, ENFORCE)) return refuse(process, 'getsebool:  SELinux is disabled');
    if (names.length === 0) return refuse(process, 'usage:  getsebool -a or getsebool boolean...');
    for (const name of names) {
      const lacking = unsimulatedBoolean(name);
      if (lacking) return refuse(process, `getsebool: ${lacking}`, 255);
      if (!isKnown(name)) return refuse(process, `Error getting active value for ${name}`, 255);
      await process.stdout.write(`${name} --> ${isOn(process.machine, name) ? 'on' : 'off'}\n`);
    }
    return 0;
  });
