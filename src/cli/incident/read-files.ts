import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { isBinaryJournal, isRelevant } from '../../incidents/files/relevance';
import type { GivenFile } from '../../incidents/files/unpack';
import { checkGivenSize, printable } from '../../incidents/problems';
import { CliError } from '../cli-error';
import { expandWildcards } from '../wildcards';

/** A file's kind and node are read from its path, which must look as it would in an archive. */
const withSlashes = (path: string) => path.replaceAll(sep, '/');

/** A folder is an unpacked report, of which only the relevant files are read. Throws IncidentError and CliError. */
export function readFiles(operands: readonly string[]): GivenFile[] {
  const files = expandWildcards(operands).flatMap((operand) => {
    if (operand === '-' || !statSync(operand).isDirectory())
      return [{ path: withSlashes(operand), isFromArchive: false }];
    return readdirSync(operand, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => ({ path: withSlashes(join(entry.parentPath, entry.name)), isFromArchive: true }))
      .filter(
        ({ path }) =>
          isBinaryJournal(path) || isRelevant(withSlashes(join(basename(resolve(operand)), relative(operand, path)))),
      );
  });
  const found = files.map((file) => ({ ...file, stats: file.path === '-' ? null : statSync(file.path) }));
  const device = found.find(({ stats }) => stats?.isCharacterDevice() || stats?.isBlockDevice());
  if (device) throw new CliError(`${printable(device.path)} is a device, not a file`);
  // Of a binary journal in a folder only the name is needed, for a note.
  const isNameOnly = ({ path, isFromArchive }: (typeof files)[number]) => isFromArchive && isBinaryJournal(path);
  checkGivenSize(found.map((file) => (isNameOnly(file) ? 0 : (file.stats?.size ?? 0))));
  return found.map(({ stats, ...file }) => ({
    ...file,
    path: stats ? file.path : 'stdin',
    bytes: isNameOnly(file) ? new Uint8Array() : readFileSync(stats ? file.path : 0),
    time: stats?.mtimeMs ?? Date.now(),
  }));
}
