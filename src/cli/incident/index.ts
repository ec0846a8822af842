import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { GivenFile } from '../../lab/incident/files/unpack';
import { openIncident } from '../../lab/incident/incident';
import { checkGivenSize, IncidentError, printable } from '../../lab/incident/problems';
import { parseArguments } from '../arguments';
import { CliError } from '../cli-error';
import { incidentJson, incidentText } from './report';

/** `quorate incident`: tells what happened in a real cluster, from its report or its scheduler inputs. */
export async function incidentCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: { type: 'boolean', default: false },
    logs: { type: 'boolean', default: false },
    language: { type: 'string', default: 'en' },
  });
  const { language, json, logs } = values;
  if (language !== 'en' && language !== 'ko') throw new CliError(`--language takes en or ko, not "${language}"`);
  if (positionals.length === 0) throw new CliError('incident needs a FILE: a report, a scheduler input or a CIB');
  try {
    const { story, log } = openIncident(readFiles(positionals));
    process.stdout.write((json ? incidentJson : incidentText)(story, logs ? log : null, language));
    return 0;
  } catch (error) {
    if (error instanceof IncidentError) throw new CliError(error.text[language]);
    if (error instanceof Error && 'syscall' in error) throw new CliError(printable(error.message));
    throw error;
  }
}

/** A folder is an unpacked report. */
function readFiles(operands: readonly string[]): GivenFile[] {
  const files = operands.flatMap((operand) => {
    if (operand === '-' || !statSync(operand).isDirectory()) return [{ path: operand, isFromArchive: false }];
    return readdirSync(operand, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => ({ path: join(entry.parentPath, entry.name), isFromArchive: true }));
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
