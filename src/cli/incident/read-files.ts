import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { isRelevant } from '../../lab/incident/files/relevance';
import type { GivenFile } from '../../lab/incident/files/unpack';
import { checkGivenSize, printable } from '../../lab/incident/problems';
import { CliError } from '../cli-error';

/** A folder is an unpacked report, of which only the relevant files are read. Throws IncidentError and CliError. */
export function readFiles(operands: readonly string[]): GivenFile[] {
  const files = operands.flatMap((operand) => {
    if (operand === '-' || !statSync(operand).isDirectory()) return [{ path: operand, isFromArchive: false }];
    return readdirSync(operand, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => ({ path: join(entry.parentPath, entry.name), isFromArchive: true }))
      .filter(({ path }) => isRelevant(join(basename(resolve(operand)), relative(operand, path))));
  });
  const found = files.map((file) => ({ ...file, stats: file.path === '-' ? null : statSync(file.path) }));
  const device = found.find(({ stats }) => stats?.isCharacterDevice() || stats?.isBlockDevice());
  if (device) throw new CliError(`${printable(device.path)} is a device, not a file`);
  checkGivenSize(found.map(({ stats }) => stats?.size ?? 0));
  return found.map(({ stats, ...file }) => ({
    ...file,
    bytes: readFileSync(stats ? file.path : 0),
    time: stats?.mtimeMs ?? Date.now(),
  }));
}
