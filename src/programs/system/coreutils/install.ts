import {
  changeMode,
  changeOwner,
  FileError,
  lookup,
  makeDirectory,
  portableInode,
  stat,
  writeFile,
} from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList, unsimulated } from '../../kit/options';
import { program, programName } from '../../kit/program';
import { gnu } from '../../options';
import { groupId, userId } from './accounts';
import { absolute, attempt, changing, complain, quoted, shellQuoted } from './common';
import { pour } from './cp';
import { refuseTrailingSlash } from './destinations';
import { applyMode } from './modes';

const SET_ID_BITS = 0o6000;

/** An existing directory gets the mode and owner too, but new parents don't. An id of -1 is left as it is. */
async function installDirectory(process: Process, name: string, mode: number, uid: number, gid: number) {
  const path = absolute(process, name);
  const settings = { ...changing(process), umask: 0o022 };
  const create = () => process.transact((_, machine) => makeDirectory(machine, path, { ...settings, parents: true }));
  if (!(await attempt(process, `cannot create directory ${quoted(name)}`, create))) return false;

  const hasOwner = uid >= 0 || gid >= 0;
  const failure = `cannot change ${hasOwner ? 'owner and ' : ''}permissions of ${quoted(name)}`;

  return attempt(process, failure, () =>
    process.transact((_, machine) => {
      const before = stat(machine, path).mode;
      const wanted = mode | (before & SET_ID_BITS);

      if (hasOwner) changeOwner(machine, path, uid, gid, settings);
      if (wanted !== before) changeMode(machine, path, wanted, settings);
    }),
  );
}

/** install: copies with a mode and owner, or makes directories (-d). */
export const install = program(
  gnu(
    optionList(
      '-d, --directory',
      '-m, --mode=VALUE',
      '-o, --owner=VALUE',
      '-g, --group=VALUE',
      'parents: -D',
      '-v, --verbose',
      unsimulated('-p'),
    ),
  ),
  async (process, options) => {
    const mode = applyMode(options.value('mode') ?? '755', 0, options.has('directory'));
    const uid = options.value('owner')
      ? userId(process.machine, options.value('owner') as string)
      : process.credentials.uid;
    const gid = options.value('group')
      ? groupId(process.machine, options.value('group') as string)
      : process.credentials.gid;
    if (uid === undefined || gid === undefined)
      return complain(
        process,
        uid === undefined
          ? `invalid user ${quoted(options.value('owner') as string)}`
          : `invalid group ${quoted(options.value('group') as string)}`,
      );
    if (mode === undefined) return complain(process, `invalid mode ${quoted(options.value('mode') as string)}`);
    const to = options.has('directory') ? undefined : options.operands.at(-1);
    const sources = options.has('directory') ? options.operands : options.operands.slice(0, -1);
    if (sources.length === 0) {
      await complain(
        process,
        to === undefined ? 'missing file operand' : `missing destination file operand after ${shellQuoted(to)}`,
      );
      refuse(`Try '${programName(process)} --help' for more information.`);
    }
    let status = 0;
    for (const source of sources) {
      if (to === undefined) {
        const owner = options.has('owner') ? uid : -1;
        const group = options.has('group') ? gid : -1;
        if (!(await installDirectory(process, source, mode, owner, group))) status = 1;
        continue;
      }

      const failure = (error: FileError) =>
        error.path === absolute(process, source)
          ? `cannot stat ${shellQuoted(source)}`
          : `cannot create regular file ${shellQuoted(to)}`;
      const done = await attempt(process, failure, async () => {
        const settings = { ...changing(process), mode, uid, gid };
        const from = absolute(process, source);
        const inode = stat(process.machine, from, { as: process.credentials });
        if (inode.kind === 'directory') throw new FileError('EISDIR', source);
        if (!options.has('parents')) refuseTrailingSlash(process, to);
        const copied = portableInode(process.machine, from, inode);
        const regular = copied.kind === 'file' ? copied : undefined;
        const isInto = lookup(process.machine, absolute(process, to))?.kind === 'directory';
        const target = absolute(process, isInto ? `${to}/${source.split('/').pop()}` : to);
        process.transact((_, machine) => {
          const makeParents = options.has('parents');
          Object.assign(
            writeFile(machine, target, regular?.content ?? '', { ...settings, makeParents }),
            { mode, uid, gid },
            regular?.program === undefined ? {} : { program: regular.program, size: regular.size },
          );
        });
        if (!regular) await pour(process, from, target);
      });
      if (!done) status = 1;
      else if (options.has('verbose')) {
        await process.stdout.write(`${shellQuoted(source)} -> ${shellQuoted(to)}\n`);
      }
    }
    return status;
  },
);
