import { FileError, lookup, makeDirectory, normalizePath, parentPath, rename } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { Inode } from '../../../world/file';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
import { programName } from '../../kit/program';
import { absolute, changing, complain, missingOperand, shellQuoted } from './common';

export const copySpecs = optionList(
  '-r, -R, --recursive',
  '-a, --archive',
  'preserve: -p',
  'preserved: --preserve[=LIST]',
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
  harmless('--sparse=VALUE', '--reflink[=VALUE]'),
  'noDereference: -d, -P',
  'dereference: -L',
  'target: -t, --target-directory=VALUE',
  'noTarget: -T, --no-target-directory',
  'relabel: -Z',
);

/** Sources and destination of cp, mv, ln; undefined after a complaint. */
export async function destinations(
  process: Process,
  options: ParsedArgs,
  { followsTarget = true } = {},
): Promise<{ from: string; to: string }[] | undefined> {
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
  const follow = followsTarget || options.has('target') || target.endsWith('/');
  const inode = lookup(process.machine, absolute(process, target), { as: process.credentials, follow });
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
  const descends = options.has('recursive') || options.has('archive');
  // `cp -r a/. b` copies what is in a, not a itself.
  const nameOf = (from: string) =>
    descends && /(^|\/)\.\/*$/.test(from) ? '.' : normalizePath(from, process.cwd).split('/').pop();
  return operands.map((from) => ({ from, to: into ? `${target.replace(/\/+$/, '')}/${nameOf(from)}` : target }));
}

/** With -b the file that is about to be replaced stays under another name. */
export function keepOld(process: Process, to: string, existing: Inode | undefined, options: ParsedArgs): void {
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

export async function mayOverwrite(
  process: Process,
  existing: Inode | undefined,
  to: string,
  options: ParsedArgs,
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

/** A name that ends in a slash stands for a directory, so nothing else can be created under it. Throws FileError. */
export function refuseTrailingSlash(process: Process, to: string): void {
  const path = normalizePath(to, process.cwd);
  if (to.endsWith('/') && !lookup(process.machine, path) && lookup(process.machine, parentPath(path)))
    throw new FileError('ENOTDIR', to);
}
