import { readFileIfThere } from '../../../machine/files';
import { isModuleInUse, moduleUsers } from '../../../machine/modules';
import type { Program } from '../../../shell/process';

export const lsmod: Program = async (process) => {
  const rows = (readFileIfThere(process.machine, '/proc/modules')?.match(/.+/g) ?? []).map((line) => {
    const [name = '', size = ''] = line.split(' ');
    const users = moduleUsers(process.machine, name);
    const count = users.length || Number(isModuleInUse(process.machine, name));
    return `${`${name.padEnd(19)} ${size.padStart(8)}  ${count} ${users.join(',')}`.trimEnd()}\n`;
  });
  await process.stdout.write(`Module                  Size  Used by\n${rows.join('')}`);
  return 0;
};
