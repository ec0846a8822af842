import { FileError, lookup, rename } from '../../../machine/files';
import type { Inode } from '../../../world/file';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, changing, complain, shellQuoted } from './common';
import { restoreLabels } from './contexts';
import { copySpecs, destinations, keepOld, mayOverwrite, refuseTrailingSlash } from './destinations';

export const mv = program(gnu(copySpecs), async (process, options) => {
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
      if (source && source.kind !== 'directory') refuseTrailingSlash(process, to);
      process.transact((_, machine) =>
        rename(machine, absolute(process, from), absolute(process, to), changing(process)),
      );
      if (options.has('relabel')) restoreLabels(process, absolute(process, to));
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
  if (error.code === 'ENOTDIR' && source.kind === 'directory')
    return `cannot overwrite non-directory ${shellQuoted(to)} with directory ${shellQuoted(from)}`;
  return `cannot move ${shellQuoted(from)} to ${shellQuoted(to)}: ${error.text}`;
}
