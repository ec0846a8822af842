import { FileError, linkFile, lookup, makeSymlink, removeFile, stat } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, changing, complain, shellQuoted } from './common';
import { destinations } from './destinations';

export const ln = program(
  gnu(
    optionList(
      '-s, --symbolic',
      '-f, --force',
      'noDereference: -n, --no-dereference',
      '-v, --verbose',
      '-r, --relative',
      'target: -t VALUE',
      'noTarget: -T, --no-target-directory',
    ),
  ),
  async (process, options) => {
    const single = options.operands.length === 1 && !options.has('target');
    const pairs = single
      ? [{ from: options.operands[0] as string, to: (options.operands[0] as string).split('/').pop() as string }]
      : await destinations(process, options, { followsTarget: !options.has('noDereference') });
    if (!pairs) return 1;
    let status = 0;
    for (const { from, to } of pairs) if (!(await linkOne(process, from, to, options))) status = 1;
    return status;
  },
);

/** The way from the folder of one path to another path. */
export function relativePath(from: string, to: string): string {
  const here = from.split('/').slice(1, -1);
  const there = to.split('/').slice(1);
  let shared = 0;
  while (shared < here.length && here[shared] === there[shared]) shared++;
  return [...here.slice(shared).map(() => '..'), ...there.slice(shared)].join('/') || '.';
}

export async function linkOne(process: Process, from: string, to: string, options: ParsedArgs): Promise<boolean> {
  const symbolic = options.has('symbolic');
  const kind = symbolic ? 'symbolic link' : 'hard link';
  const path = absolute(process, to);
  try {
    process.transact((_, machine) => {
      const as = process.credentials;
      const source = symbolic ? undefined : stat(machine, absolute(process, from), { as, follow: false });
      if (source?.kind === 'directory') throw new FileError('EPERM', from);
      const existing = lookup(machine, path, { as, follow: false });
      if (existing && options.has('force') && existing.kind !== 'directory')
        removeFile(machine, path, changing(process));
      if (source) linkFile(machine, absolute(process, from), path, changing(process));
      else
        makeSymlink(
          machine,
          options.has('relative') ? relativePath(path, absolute(process, from)) : from,
          path,
          changing(process),
        );
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const source = error.code !== 'EEXIST' && error.path === absolute(process, from) && !symbolic;
    if (source) await complain(process, `failed to access ${shellQuoted(from)}: ${error.text}`);
    else if (symbolic && from === '')
      await complain(process, `failed to create ${kind} ${shellQuoted(to)} -> '': ${error.text}`);
    else if (!symbolic && error.path === from) await complain(process, `${from}: hard link not allowed for directory`);
    else
      await complain(
        process,
        `failed to create ${kind} ${shellQuoted(to)}${symbolic || error.code === 'EEXIST' ? '' : ` => ${shellQuoted(from)}`}: ${error.text}`,
      );
    return false;
  }
  if (options.has('verbose'))
    await process.stdout.write(`${shellQuoted(to)} ${symbolic ? '->' : '=>'} ${shellQuoted(from)}\n`);
  return true;
}
