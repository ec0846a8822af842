import { IncidentError, printable } from '../incidents/problems';
import { planOfFiles } from '../incidents/rehearsal/files';
import { RehearsalError } from '../incidents/rehearsal/refusals';
import { rehearsalWorld } from '../incidents/rehearsal/world';
import type { Language } from '../text/translated';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';
import { CliError } from './cli-error';
import { readFiles } from './incident/read-files';

/** `--from`: the copy of the real cluster that the files describe. */
export async function copyOf(
  operands: readonly string[],
  seed: number,
  language: Language,
  tools?: ToolSetName,
): Promise<World> {
  try {
    return await rehearsalWorld(await planOfFiles(readFiles(operands), tools), seed);
  } catch (error) {
    if (error instanceof IncidentError || error instanceof RehearsalError) throw new CliError(error.text[language]);
    if (error instanceof Error && 'syscall' in error) throw new CliError(printable(error.message));
    throw error;
  }
}
