import {
  changeTime,
  FileError,
  lookup,
  makeDirectory,
  placeInode,
  removeDirectory,
  removeFile,
  stat,
  writeFile,
} from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import { type Given, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { absolute, changing, complain, missingOperand, quoted, shellQuoted, unixNow, wrongCall } from './common';
import { parseDate } from './dateparse';
import { formatDate, timeZone } from './dates';
import { applyMode } from './modes';

export const mkdir: Program = (process) =>
  withOptions(
    process,
    optionList('-p, --parents', '-m, --mode=VALUE', '-v, --verbose', 'context: -Z'),
    async (options) => {
      if (options.operands.length === 0) return missingOperand(process);
      const expression = options.value('mode');
      const mode = expression === undefined ? undefined : applyMode(expression, 0o777, true, process.umask);
      if (expression !== undefined && mode === undefined) {
        await complain(process, `invalid mode ${quoted(expression)}`);
        return 1;
      }
      let status = 0;
      for (const operand of options.operands) {
        try {
          const made = options.has('parents') ? missingParents(process, operand) : [operand];
          process.transact((_, machine) =>
            makeDirectory(machine, absolute(process, operand), {
              ...changing(process),
              ...(mode === undefined ? {} : { mode }),
              parents: options.has('parents'),
            }),
          );
          for (const each of options.has('verbose') ? made : []) {
            await process.stdout.write(`mkdir: created directory ${shellQuoted(each)}\n`);
          }
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          await complain(process, `cannot create directory ${quoted(operand)}: ${error.text}`);
          status = 1;
        }
      }
      return status;
    },
  );

/** The path and those above it that don't exist, the topmost first. */
function missingParents(process: Process, path: string): string[] {
  const missing: string[] = [];
  for (let at = path.replace(/\/+$/, ''); at !== '' && !lookup(process.machine, absolute(process, at)); ) {
    missing.unshift(at);
    at = at.includes('/') ? at.slice(0, at.lastIndexOf('/')) : '';
  }
  return missing;
}

export const rmdir: Program = (process) =>
  withOptions(
    process,
    optionList('-p, --parents', 'ignore: --ignore-fail-on-non-empty', '-v, --verbose'),
    async (options) => {
      if (options.operands.length === 0) return missingOperand(process);
      let status = 0;
      for (const operand of options.operands) {
        const chain = [operand];
        if (options.has('parents'))
          for (let at = operand.lastIndexOf('/'); at > 0; at = operand.lastIndexOf('/', at - 1))
            chain.push(operand.slice(0, at));
        for (const path of chain.filter((part) => part !== '')) {
          try {
            process.transact((_, machine) => removeDirectory(machine, absolute(process, path), changing(process)));
          } catch (error) {
            if (!(error instanceof FileError)) throw error;
            if (error.code === 'ENOTEMPTY' && options.has('ignore')) break;
            await complain(process, `failed to remove ${shellQuoted(path)}: ${error.text}`);
            status = 1;
            break;
          }
        }
      }
      return status;
    },
  );

export const rm: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-r, -R, --recursive',
      '-f, --force',
      '-i, -I, --interactive',
      'directory: -d, --dir',
      '-v, --verbose',
      'noPreserve: --no-preserve-root',
      'preserve: --preserve-root',
    ),
    async (options) => {
      if (options.operands.length === 0) return options.has('force') ? 0 : missingOperand(process);
      const asks =
        options.given.findLast((option) => option.key === 'interactive' || option.key === 'force')?.key ===
        'interactive';
      let status = 0;
      for (const operand of options.operands) {
        if (!(await removeOne(process, operand, options, asks))) status = 1;
      }
      return status;
    },
  );

/** What rm -v says: everything below a folder, then the folder. */
function removedNames(name: string, inode: Inode): string[] {
  if (inode.kind !== 'directory') return [`removed ${shellQuoted(name)}\n`];
  const below = Object.keys(inode.entries)
    .sort()
    .flatMap((entry) => removedNames(`${name.replace(/\/+$/, '')}/${entry}`, inode.entries[entry] as Inode));
  return [...below, `removed directory ${shellQuoted(name)}\n`];
}

/** Removes one operand of rm; gives whether all went well. */
async function removeOne(process: Process, operand: string, options: Given, asks: boolean): Promise<boolean> {
  const path = absolute(process, operand);
  if (/(^|\/)\.\.?\/?$/.test(operand) && options.has('recursive')) {
    await complain(process, `refusing to remove '.' or '..' directory: skipping ${shellQuoted(operand)}`);
    return false;
  }
  if (path === '/' && options.has('recursive')) {
    await complain(process, "it is dangerous to operate recursively on '/'");
    await complain(process, 'use --no-preserve-root to override this failsafe');
    return false;
  }
  const as = process.credentials;
  let inode: Inode;
  try {
    inode = stat(process.machine, path, { as, follow: false });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (options.has('force') && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) return true;
    await complain(process, `cannot remove ${shellQuoted(operand)}: ${error.text}`);
    return false;
  }
  const directory = inode.kind === 'directory';
  if (directory && !options.has('recursive') && !options.has('directory')) {
    await complain(process, `cannot remove ${shellQuoted(operand)}: Is a directory`);
    return false;
  }
  if (asks) {
    const empty = inode.kind === 'file' && inode.content === '' && inode.size === undefined;
    const what = directory
      ? 'directory'
      : inode.kind === 'symlink'
        ? 'symbolic link'
        : empty
          ? 'regular empty file'
          : 'regular file';
    await process.stderr.write(`rm: remove ${what} ${shellQuoted(operand)}? `);
    if (!/^[yY]/.test((await process.stdin.readLine()) ?? '')) return true;
  }
  try {
    process.transact((_, machine) =>
      directory
        ? removeDirectory(machine, path, { ...changing(process), recursive: options.has('recursive') })
        : removeFile(machine, path, changing(process)),
    );
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await complain(process, `cannot remove ${shellQuoted(operand)}: ${error.text}`);
    return false;
  }
  if (options.has('verbose')) await process.stdout.write(removedNames(operand, inode).join(''));
  return true;
}

export const touch: Program = (process) =>
  withOptions(
    process,
    optionList(
      'noCreate: -c, --no-create',
      'access: -a',
      'modification: -m',
      '-d, --date=VALUE',
      '-r, --reference=VALUE',
      'stamp: -t VALUE',
      'noDereference: -h',
    ),
    async (options) => {
      if (options.operands.length === 0) {
        await complain(process, 'missing file operand');
        await process.stderr.write(`Try 'touch --help' for more information.\n`);
        return 1;
      }
      const time = await touchedTime(process, {
        reference: options.value('reference'),
        date: options.value('date'),
        stamp: options.value('stamp'),
      });
      if (time === null) return 1;
      let status = 0;
      for (const operand of options.operands) {
        try {
          process.transact((_, machine) => {
            const path = absolute(process, operand);
            const inode = lookup(machine, path, { as: process.credentials });
            if (inode) changeTime(machine, path, { as: process.credentials, time });
            else if (!options.has('noCreate')) writeFile(machine, path, '', { ...changing(process), time });
          });
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          await complain(process, `cannot touch ${shellQuoted(operand)}: ${error.text}`);
          status = 1;
        }
      }
      return status;
    },
  );

/** The time that touch gives to files; null after a complaint. */
async function touchedTime(
  process: Process,
  { reference, date, stamp }: Readonly<Record<'reference' | 'date' | 'stamp', string | undefined>>,
): Promise<number | null> {
  let now = unixNow(process);
  if (reference !== undefined) {
    const inode = lookup(process.machine, absolute(process, reference), { as: process.credentials });
    if (!inode) {
      await complain(process, `failed to get attributes of ${shellQuoted(reference)}: No such file or directory`);
      return null;
    }
    now = inode.mtime;
  }
  if (date !== undefined) {
    const time = parseDate(date, now, timeZone(process));
    if (time === undefined) await complain(process, `invalid date format ${quoted(date)}`);
    return time ?? null;
  }
  if (stamp === undefined) return now;
  const match = /^(\d{2})?(\d{2})?(\d{2})(\d{2})(\d{2})(\d{2})(?:\.(\d{2}))?$/.exec(stamp);
  const [, century, years, month, day, hour, minute, second = '00'] = match ?? [];
  const short = years ?? century;
  const year =
    short === undefined
      ? formatDate(process, now, '%Y')
      : years === undefined || century === undefined
        ? `${Number(short) < 69 ? '20' : '19'}${short}`
        : `${century}${years}`;
  const time = match
    ? parseDate(`${year}-${month}-${day} ${hour}:${minute}:${second}`, now, timeZone(process))
    : undefined;
  if (time === undefined) await complain(process, `invalid date format ${quoted(stamp)}`);
  return time ?? null;
}

/** unlink: removes one file, without any option. */
export const unlink: Program = (process) =>
  withOptions(process, [], async (options) => {
    const [file, extra] = options.operands;
    if (file === undefined) return missingOperand(process);
    if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
    try {
      process.transact((_, machine) => removeFile(machine, absolute(process, file), changing(process)));
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `cannot unlink ${shellQuoted(file)}: ${error.text}`);
      return 1;
    }
  });

/** mkfifo: named pipes. */
export const mkfifo: Program = (process) =>
  withOptions(process, optionList('-m, --mode=VALUE'), async (options) => {
    if (options.operands.length === 0) return missingOperand(process);
    const mode = applyMode(options.value('mode') ?? 'a=rw', 0o666, false, process.umask);
    if (mode === undefined) {
      await complain(process, `invalid mode`);
      return 1;
    }
    let status = 0;
    for (const operand of options.operands) {
      try {
        process.transact((_, machine) => {
          const { as, time } = changing(process);
          const given = options.has('mode') ? mode : mode & ~process.umask;
          const fifo = {
            kind: 'fifo',
            major: 0,
            minor: 0,
            mode: given,
            uid: as.uid,
            gid: as.gid,
            mtime: time,
          } as const;
          placeInode(machine, absolute(process, operand), { ...fifo }, changing(process));
        });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await complain(process, `cannot create fifo ${shellQuoted(operand)}: ${error.text}`);
        status = 1;
      }
    }
    return status;
  });
