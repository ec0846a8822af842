import { readFileIfThere } from '../../../machine/files';
import {
  hasModule,
  isLoaded,
  isModuleInUse,
  loadModule,
  moduleNeeds,
  moduleUsers,
  unloadModule,
} from '../../../machine/modules';
import type { Process, Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { attempt, refuse, tool } from '../../kit/refusal';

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

/** One module that fails doesn't keep the next from being tried. */
async function forEach(process: Process, names: readonly string[], act: (name: string) => void): Promise<number> {
  let status = 0;
  for (const name of names) status |= await attempt(process, async () => act(name.replaceAll('-', '_')));
  return status;
}

/** `modprobe MODULE [PARAMETER…]`; `-r` also takes away what only that module needed. */
export const modprobe = tool(
  { options: optionList('-r, --remove', '-q, --quiet', '-v, --verbose', '-n, --dry-run', '-a, --all') },
  (process, given) => {
    const removes = given.has('remove');
    if (given.operands.length === 0) refuse('modprobe: ERROR: missing parameters. See -h.');
    return forEach(process, removes || given.has('all') ? given.operands : given.operands.slice(0, 1), (name) => {
      const where = removes ? '.' : ` in directory /lib/modules/${process.machine.kernel}`;
      if (!hasModule(process.machine, name))
        refuse(given.has('quiet') ? '' : `modprobe: FATAL: Module ${name} not found${where}`);
      if (given.has('dry-run')) return;
      if (process.credentials.uid !== 0)
        refuse(`modprobe: ERROR: could not ${removes ? 'remove' : 'insert'} '${name}': Operation not permitted`);
      if (removes && isModuleInUse(process.machine, name)) refuse(`modprobe: FATAL: Module ${name} is in use.`);
      process.transact((world, machine) => {
        if (!removes) loadModule(world, machine, name);
        else
          for (const each of [name, ...moduleNeeds(name)])
            if (!isModuleInUse(machine, each)) unloadModule(world, machine, each);
      });
    });
  },
);

export const rmmod = tool({ options: optionList('-v, --verbose') }, (process, { operands }) => {
  if (operands.length === 0) refuse('rmmod: ERROR: missing module name.');
  return forEach(process, operands, (name) => {
    const users = moduleUsers(process.machine, name).join(' ');
    if (!isLoaded(process.machine, name)) refuse(`rmmod: ERROR: Module ${name} is not currently loaded`);
    if (isModuleInUse(process.machine, name))
      refuse(`rmmod: ERROR: Module ${name} is in use${users && ` by: ${users}`}`);
    if (process.credentials.uid !== 0) refuse(`rmmod: ERROR: could not remove module ${name}: Operation not permitted`);
    process.transact((world, machine) => unloadModule(world, machine, name));
  });
});
