import {
  changeOwner,
  FileError,
  linkFile,
  listDirectory,
  lookup,
  makeDirectory,
  makeSymlink,
  normalizePath,
  placeInode,
  readFile,
  realPath,
  removeFile,
  rename,
  stat,
  writeFile,
} from '../../../machine/files';
import { selfContained } from '../../../machine/system';
import { openInput, openOutput } from '../../../shell/openpath';
import type { Process, Program } from '../../../shell/process';
import { reserve } from '../../../storage/space';
import type { Inode } from '../../../world/file';
import { type Given, optionList } from '../../kit/options';
import { programName } from '../../kit/program';
import { withOptions } from '../../options';
import { absolute, changing, complain, missingOperand, shellQuoted, unixNow } from './common';

const copySpecs = optionList(
  '-r, -R, --recursive',
  '-a, --archive',
  '-p, --preserve',
  '-f, --force',
  'noClobber: -n, --no-clobber',
  '-i, --interactive',
  '-u, --update',
  '-v, --verbose',
  'backup: -b',
  'backupAs: --backup[=VALUE]',
  'suffix: -S, --suffix=VALUE',
  'parents: --parents',
  'link: -l, --link',
  'symbolic: -s, --symbolic-link',
  'attributes: --attributes-only',
  '--sparse=VALUE',
  '--reflink[=VALUE]',
  'noDereference: -d, -P',
  'dereference: -L',
  'target: -t, --target-directory=VALUE',
  'noTarget: -T, --no-target-directory',
  'context: -Z',
);

/** Sources and destination of cp, mv, ln; undefined after a complaint. */
async function destinations(process: Process, options: Given): Promise<{ from: string; to: string }[] | undefined> {
  const operands = [...options.operands];
  const target = options.value('target') ?? operands.pop();
  if (target === undefined) {
    await complain(process, 'missing file operand');
    await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
    return undefined;
  }
  if (operands.length === 0) {
    await missingOperand(process, target);
    return undefined;
  }
  const inode = lookup(process.machine, absolute(process, target), { as: process.credentials });
  const into = inode?.kind === 'directory' && !options.has('noTarget');
  if (!into && (operands.length > 1 || options.has('target'))) {
    await complain(
      process,
      `target ${shellQuoted(target)}${inode ? ' is not a directory' : ': No such file or directory'}`,
    );
    return undefined;
  }
  if (options.has('parents')) {
    if (!into) {
      await complain(process, 'with --parents, the destination must be a directory');
      await process.stderr.write(`Try '${programName(process)} --help' for more information.\n`);
      return undefined;
    }
    const made = operands.map((from) => ({ from, to: `${target.replace(/\/+$/, '')}/${from.replace(/^\/+/, '')}` }));
    process.transact((_, machine) => {
      for (const { to } of made)
        makeDirectory(machine, absolute(process, to.slice(0, to.lastIndexOf('/'))), {
          ...changing(process),
          parents: true,
        });
    });
    return made;
  }
  return operands.map((from) => ({
    from,
    to: into ? `${target.replace(/\/+$/, '') || ''}/${normalizePath(from, process.cwd).split('/').pop()}` : target,
  }));
}

export const cp: Program = (process) =>
  withOptions(process, copySpecs, async (options) => {
    const pairs = await destinations(process, options);
    if (!pairs) return 1;
    let status = 0;
    for (const { from, to } of pairs) if (!(await copyOne(process, from, to, options))) status = 1;
    return status;
  });

async function copyOne(process: Process, from: string, to: string, options: Given): Promise<boolean> {
  const source = absolute(process, from);
  const destination = absolute(process, to);
  const as = process.credentials;
  const keepLinks =
    options.has('noDereference') || options.has('archive') || (options.has('recursive') && !options.has('dereference'));
  let inode: Inode;
  try {
    inode = stat(process.machine, source, { as, follow: !keepLinks });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await complain(process, `cannot stat ${shellQuoted(from)}: ${error.text}`);
    return false;
  }
  if (inode.kind === 'directory' && !options.has('recursive') && !options.has('archive')) {
    await complain(process, `-r not specified; omitting directory ${shellQuoted(from)}`);
    return false;
  }
  const existing = lookup(process.machine, destination, { as });
  if (
    existing &&
    realPath(process.machine, destination) === realPath(process.machine, source, { follow: !keepLinks })
  ) {
    await complain(process, `${shellQuoted(from)} and ${shellQuoted(to)} are the same file`);
    return false;
  }
  if (inode.kind === 'directory' && `${destination}/`.startsWith(`${source}/`)) {
    await complain(process, `cannot copy a directory, ${shellQuoted(from)}, into itself, ${shellQuoted(to)}`);
    return false;
  }
  if (!(await mayOverwrite(process, existing, to, options, inode))) return true;
  if (inode.kind === 'directory') return copyDirectory(process, from, to, inode, existing, options);
  if (options.has('link') || options.has('symbolic')) {
    if (existing && options.has('force'))
      process.transact((_, machine) => removeFile(machine, destination, changing(process)));
    return linkOne(process, from, to, { ...options, has: (key) => key === 'symbolic' && options.has(key) });
  }
  keepOld(process, to, existing, options);
  try {
    if (inode.kind === 'file') readFile(process.machine, source, as);
    const isDevice = [inode, existing].some((each) => each && ['block', 'character', 'fifo'].includes(each.kind));
    if (isDevice && !keepLinks) await pour(process, source, destination);
    else process.transact((_, machine) => copyFile(process, machine, inode, destination, options));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const reading = error.path === source;
    await complain(
      process,
      reading
        ? `cannot open ${shellQuoted(from)} for reading: ${error.text}`
        : `cannot create regular file ${shellQuoted(to)}: ${error.text}`,
    );
    return false;
  }
  if (options.has('verbose')) await process.stdout.write(`${shellQuoted(from)} -> ${shellQuoted(to)}\n`);
  return true;
}

/** With -b the file that is about to be replaced stays under another name. */
function keepOld(process: Process, to: string, existing: Inode | undefined, options: Given): void {
  if (!existing || existing.kind === 'directory' || !(options.has('backup') || options.has('backupAs'))) return;
  const path = absolute(process, to);
  const how = options.value('backupAs') ?? 'existing';
  const numbered = (number: number) => `${path}.~${number}~`;
  let next = 1;
  while (lookup(process.machine, numbered(next))) next++;
  const isNumbered = /^(t|numbered)$/.test(how) || (/^(nil|existing)$/.test(how) && next > 1);
  const target = isNumbered ? numbered(next) : path + (options.value('suffix') ?? '~');
  process.transact((_, machine) => rename(machine, path, target, changing(process)));
}

async function mayOverwrite(
  process: Process,
  existing: Inode | undefined,
  to: string,
  options: Given,
  source: Inode,
): Promise<boolean> {
  if (!existing || existing.kind === 'directory') return true;
  const last = options.given.findLast((option) => ['noClobber', 'interactive', 'force'].includes(option.key))?.key;
  if (last === 'noClobber') return false;
  if (options.has('update') && existing.mtime >= source.mtime) return false;
  if (last !== 'interactive') return true;
  await process.stderr.write(`${programName(process)}: overwrite ${shellQuoted(to)}? `);
  return /^[yY]/.test((await process.stdin.readLine()) ?? '');
}

/** Of a device, what it holds is copied: `cp /dev/null log` empties a file. */
async function pour(process: Process, source: string, destination: string): Promise<void> {
  const input = await openInput(process, source);
  const output = await openOutput(process, destination);
  for (let part = await input.read(); part !== null; part = await input.read()) await output.write(part);
}

function copyFile(
  process: Process,
  machine: Process['machine'],
  inode: Inode,
  destination: string,
  options: Given,
): void {
  const keep = options.has('archive') || options.has('preserve');
  const as = process.credentials;
  if (inode.kind !== 'file') {
    if (lookup(machine, destination, { follow: false })) removeFile(machine, destination, changing(process));
    placeInode(machine, destination, { ...inode, uid: as.uid, gid: as.gid }, changing(process));
    return;
  }
  const written = writeFile(machine, destination, inode.content, {
    ...changing(process),
    mode: inode.mode & 0o777 & ~(keep ? 0 : 0o022),
  });
  if (inode.size !== undefined) written.size = inode.size;
  if (inode.extents) written.extents = inode.extents;
  if (inode.image) written.image = selfContained(process.world, inode.image);
  if (inode.reserved !== undefined) reserve(machine, destination, inode.reserved, changing(process));
  if (inode.program !== undefined) written.program = inode.program;
  if (!keep) return;
  written.mtime = inode.mtime;
  written.mode = inode.mode;
  if (as.uid === 0) {
    written.uid = inode.uid;
    written.gid = inode.gid;
  }
}

async function copyDirectory(
  process: Process,
  from: string,
  to: string,
  inode: Inode,
  existing: Inode | undefined,
  options: Given,
): Promise<boolean> {
  if (existing && existing.kind !== 'directory') {
    await complain(process, `cannot overwrite non-directory ${shellQuoted(to)} with directory ${shellQuoted(from)}`);
    return false;
  }
  let names: string[];
  try {
    names = listDirectory(process.machine, absolute(process, from), process.credentials);
    if (!existing)
      process.transact((_, machine) =>
        makeDirectory(machine, absolute(process, to), { ...changing(process), mode: inode.mode }),
      );
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const reading = error.path === absolute(process, from);
    await complain(
      process,
      reading
        ? `cannot access ${shellQuoted(from)}: ${error.text}`
        : `cannot create directory ${shellQuoted(to)}: ${error.text}`,
    );
    return false;
  }
  let good = true;
  for (const name of names) {
    if (!(await copyOne(process, `${from.replace(/\/$/, '')}/${name}`, `${to.replace(/\/$/, '')}/${name}`, options)))
      good = false;
  }
  if ((options.has('archive') || options.has('preserve')) && process.credentials.uid === 0) {
    process.transact((_, machine) => {
      changeOwner(machine, absolute(process, to), inode.uid, inode.gid, { time: unixNow(process) });
      const made = stat(machine, absolute(process, to));
      made.mtime = inode.mtime;
    });
  }
  return good;
}

export const mv: Program = (process) =>
  withOptions(process, copySpecs, async (options) => {
    const pairs = await destinations(process, options);
    if (!pairs) return 1;
    let status = 0;
    for (const { from, to } of pairs) {
      const existing = lookup(process.machine, absolute(process, to), { as: process.credentials });
      const source = lookup(process.machine, absolute(process, from), { as: process.credentials, follow: false });
      if (source?.kind === 'file' && source === lookup(process.machine, absolute(process, to), { follow: false })) {
        await complain(process, `${shellQuoted(from)} and ${shellQuoted(to)} are the same file`);
        status = 1;
        continue;
      }
      if (source && !(await mayOverwrite(process, existing, to, options, source))) continue;
      if (source) keepOld(process, to, existing, options);
      try {
        process.transact((_, machine) =>
          rename(machine, absolute(process, from), absolute(process, to), changing(process)),
        );
        if (options.has('verbose')) await process.stdout.write(`renamed ${shellQuoted(from)} -> ${shellQuoted(to)}\n`);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await complain(process, moveComplaint(error, from, to, source));
        status = 1;
      }
    }
    return status;
  });

function moveComplaint(error: FileError, from: string, to: string, source: Inode | undefined): string {
  if (!source) return `cannot stat ${shellQuoted(from)}: ${error.text}`;
  if (error.code === 'EINVAL')
    return `cannot move ${shellQuoted(from)} to a subdirectory of itself, ${shellQuoted(to)}`;
  if (error.code === 'ENOTDIR')
    return `cannot overwrite non-directory ${shellQuoted(to)} with directory ${shellQuoted(from)}`;
  return `cannot move ${shellQuoted(from)} to ${shellQuoted(to)}: ${error.text}`;
}

export const ln: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-s, --symbolic',
      '-f, --force',
      'noDereference: -n, --no-dereference',
      '-v, --verbose',
      '-r, --relative',
      'target: -t VALUE',
      'noTarget: -T, --no-target-directory',
    ),
    async (options) => {
      const single = options.operands.length === 1 && !options.has('target');
      const pairs = single
        ? [{ from: options.operands[0] as string, to: (options.operands[0] as string).split('/').pop() as string }]
        : await destinations(process, options);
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

async function linkOne(process: Process, from: string, to: string, options: Given): Promise<boolean> {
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
    else if (error.path === from) await complain(process, `${from}: hard link not allowed for directory`);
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
