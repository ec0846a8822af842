import {
  changeOwner,
  FileError,
  listDirectory,
  lookup,
  makeDirectory,
  placeInode,
  portableInode,
  readFile,
  realPath,
  removeFile,
  stat,
  writeFile,
} from '../../../machine/files';
import { selfContained } from '../../../machine/system';
import { openInput, openOutput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { reserve } from '../../../storage/space';
import type { Inode } from '../../../world/file';
import type { ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, changing, complain, shellQuoted, unixNow } from './common';
import { copyLabel, restoreLabels } from './contexts';
import { copySpecs, destinations, keepOld, mayOverwrite, refuseTrailingSlash } from './destinations';
import { linkOne } from './ln';

export const cp = program(gnu(copySpecs), async (process, options) => {
  const pairs = await destinations(process, options);
  if (!pairs) return 1;
  let status = 0;
  for (const { from, to } of pairs) if (!(await copyOne(process, from, to, options))) status = 1;
  return status;
});

/** Whether the options ask to keep one of the attributes that `--preserve` names. */
function preserves(options: ParsedArgs, attribute: 'mode' | 'ownership' | 'timestamps' | 'context'): boolean {
  const named = options.values('preserved').flatMap((list) => list.split(','));
  if (options.has('archive') || named.includes('all') || named.includes(attribute)) return true;
  return attribute !== 'context' && (options.has('preserve') || named.includes(''));
}

function label(process: Process, source: string, copy: string, inode: Inode, options: ParsedArgs): void {
  if (options.has('relabel')) restoreLabels(process, copy);
  else if (preserves(options, 'context')) copyLabel(process, source, copy, inode.kind !== 'symlink');
}

async function copyOne(process: Process, from: string, to: string, options: ParsedArgs): Promise<boolean> {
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
    refuseTrailingSlash(process, to);
    const isDevice = [inode, existing].some((each) => each && ['block', 'character', 'fifo'].includes(each.kind));
    if (isDevice && !keepLinks) await pour(process, source, destination);
    else {
      process.transact((_, machine) =>
        copyFile(process, machine, portableInode(machine, source, inode), destination, options),
      );
      label(process, source, destination, inode, options);
    }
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

/** Of a device, what it holds is copied: `cp /dev/null log` empties a file. */
export async function pour(process: Process, source: string, destination: string): Promise<void> {
  const input = await openInput(process, source);
  const output = await openOutput(process, destination, { reuses: true });
  for (let part = await input.read(); part !== null; part = await input.read()) await output.write(part);
}

function copyFile(
  process: Process,
  machine: Process['machine'],
  inode: Inode,
  destination: string,
  options: ParsedArgs,
): void {
  const keepsMode = preserves(options, 'mode');
  const as = process.credentials;
  if (inode.kind !== 'file') {
    if (lookup(machine, destination, { follow: false })) removeFile(machine, destination, changing(process));
    const { label: _, ...node } = inode;
    placeInode(machine, destination, { ...node, uid: as.uid, gid: as.gid }, changing(process));
    return;
  }
  const withData = !options.has('attributes');
  const written = writeFile(machine, destination, withData ? inode.content : '', {
    ...changing(process),
    append: !withData,
    mode: inode.mode & 0o777 & ~(keepsMode ? 0 : 0o022),
  });
  if (withData) {
    if (inode.size !== undefined) written.size = inode.size;
    if (inode.extents) written.extents = inode.extents;
    if (inode.savedDomain) written.savedDomain = inode.savedDomain;
    if (inode.image) written.image = selfContained(process.world, inode.image);
    if (inode.reserved !== undefined) reserve(machine, destination, inode.reserved, changing(process));
    if (inode.program !== undefined) written.program = inode.program;
  }
  if (preserves(options, 'timestamps')) written.mtime = inode.mtime;
  if (keepsMode) written.mode = inode.mode;
  if (as.uid === 0 && preserves(options, 'ownership')) {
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
  options: ParsedArgs,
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
  label(process, absolute(process, from), absolute(process, to), inode, options);
  let good = true;
  for (const name of names) {
    if (!(await copyOne(process, `${from.replace(/\/$/, '')}/${name}`, `${to.replace(/\/$/, '')}/${name}`, options)))
      good = false;
  }
  if (process.credentials.uid === 0) {
    process.transact((_, machine) => {
      if (preserves(options, 'ownership'))
        changeOwner(machine, absolute(process, to), inode.uid, inode.gid, { time: unixNow(process) });
      if (preserves(options, 'mode')) stat(machine, absolute(process, to)).mode = inode.mode;
      if (preserves(options, 'timestamps')) stat(machine, absolute(process, to)).mtime = inode.mtime;
    });
  }
  return good;
}
