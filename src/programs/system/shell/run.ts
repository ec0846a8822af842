import { errorText } from '../../../machine/files';
import { DEFAULT_PATH, type Executable, findExecutable } from '../../../shell/lookup';
import { missingCommandLines } from '../../../shell/missing-command';
import type { Process, SpawnOptions } from '../../../shell/process';
import { programName } from '../../kit/program';

/** What a program that runs another one finds under its name. */
export function findCommand(process: Process, name: string, path = process.env.PATH ?? DEFAULT_PATH): Executable {
  return findExecutable(process.machine, name, { path, cwd: process.cwd, as: process.credentials });
}

/**
 * Runs a command in the place of a wrapper (`env`, `nice`, `nohup`, `timeout`): GNU's message and status 127 or 126
 * where it can't be.
 */
export async function runWrapped(
  process: Process,
  argv: readonly string[],
  options: SpawnOptions = {},
): Promise<number> {
  const problem = await explain(process, argv[0] ?? '');
  if (problem !== null) return problem;
  return process.run(argv, options);
}

/** Prints why a command can't be run and gives the status; null where it can. */
export async function explain(process: Process, name: string): Promise<number | null> {
  const found = findCommand(process, name);
  if (found.kind === 'program' || found.kind === 'script') return null;
  const code = found.kind === 'not-found' ? 'ENOENT' : found.code === 'EISDIR' ? 'EACCES' : found.code;
  const wrapper = programName(process);
  const prefix = wrapper === 'timeout' || wrapper === 'nohup' ? 'failed to run command ' : '';
  const message = `${prefix}‘${name}’: ${errorText[code]}`;
  if (code === 'ENOENT') await reportMissing(process, name, message);
  else await process.stderr.write(`${wrapper}: ${message}\n`);
  return code === 'ENOENT' ? 127 : 126;
}

/** Prints a wrapper's message about a command that it didn't find, or says that the command is not simulated. */
export async function reportMissing(
  process: Process,
  name: string,
  usual: string,
  prefix = `${programName(process)}: `,
): Promise<void> {
  for (const line of await missingCommandLines(process.machine, name, usual))
    await process.stderr.write(`${prefix}${line}\n`);
}
