import { entryOf } from '../../../kernel/records';
import { readFileIfThere, writeFile } from '../../../machine/files';
import { ENFORCE } from '../../../machine/selinux/mode';
import type { Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';

export const setenforce: Program = ownSyntax(
  {
    works: 'Enforcing Permissive 1 0',
  },
  async (process, [mode]) => {
    const value = entryOf({ '1': '1', enforcing: '1', '0': '0', permissive: '0' }, mode?.toLowerCase() ?? '');
    if (value === undefined) {
      await process.stderr.write('usage:  setenforce [ Enforcing | Permissive | 1 | 0 ]\n');
      return 1;
    }
    if (readFileIfThere(process.machine, ENFORCE) === undefined) {
      await process.stderr.write('setenforce: SELinux is disabled\n');
      return 1;
    }
    if (process.credentials.uid !== 0) {
      await process.stderr.write('setenforce:  setenforce() failed\n');
      return 1;
    }
    process.transact((world, machine) => writeFile(machine, ENFORCE, value, { time: world.epoch + world.now }));
    return 0;
  },
);
