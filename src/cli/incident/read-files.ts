import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { asLongLog } from '../../incidents/files/long-log';
import { isBinaryJournal, isRelevant } from '../../incidents/files/relevance';
import type { GivenFile } from '../../incidents/files/unpack';
import { UNPACKED_BYTES_MAX } from '../../incidents/limits';
import { checkGivenSize, IncidentError, printable } from '../../incidents/problems';
import { CliError } from '../cli-error';
import { expandWildcards } from '../wildcards';

/** A file's kind and node are read from its path, which must look as it would in an archive. */
const withSlashes = (path: string) => path.replaceAll(sep, '/');

const CHUNK_BYTES = 32_768;

/** Up to `size`, so that a log that is still being written reads the same each time. */
function* chunksOf(path: string, size: number): Generator<Uint8Array> {
  const descriptor = openSync(path, 'r');
  const chunk = new Uint8Array(CHUNK_BYTES);
  try {
    for (let at = 0; at < size;) {
      const length = readSync(descriptor, chunk, 0, Math.min(CHUNK_BYTES, size - at), at);
      if (length === 0) return;
      at += length;
      yield chunk.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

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
  const sized = found.map((file): typeof file & Pick<GivenFile, 'chunks' | 'isPacked'> & { size: number } => {
    const size = isNameOnly(file) ? 0 : (file.stats?.size ?? 0);
    const log = asLongLog(file.path, size, () => chunksOf(file.path, size));
    if (log && size > UNPACKED_BYTES_MAX) throw new IncidentError('log-too-large', file.path);
    // The limit protects the memory, and a long log stays on disk.
    return log ? { ...file, ...log, size: 0 } : { ...file, size };
  });
  checkGivenSize(sized.map(({ size }) => size));
  return sized.map(({ stats, size, ...file }) => ({
    ...file,
    bytes: isNameOnly(file) || file.chunks ? new Uint8Array() : readFileSync(stats ? file.path : 0),
    time: stats?.mtimeMs ?? Date.now(),
  }));
}
