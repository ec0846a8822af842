import { readFileIfThere } from '../../../machine/files';
import { ENFORCE } from '../../../machine/selinux/mode';
import type { Program } from '../../../shell/process';

export const getenforce: Program = async (process) => {
  const value = readFileIfThere(process.machine, ENFORCE);
  await process.stdout.write(
    value === undefined ? 'Disabled\n' : value.trim() === '1' ? 'Enforcing\n' : 'Permissive\n',
  );
  return 0;
};
