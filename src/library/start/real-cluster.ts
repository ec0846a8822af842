import type { GivenFile } from '../../incidents/files/unpack';
import { IncidentError } from '../../incidents/problems';
import { planOfFiles } from '../../incidents/rehearsal/files';
import { RehearsalError } from '../../incidents/rehearsal/refusals';
import { rehearsalWorld } from '../../incidents/rehearsal/world';
import type { Language } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import { ClusterError } from '../cluster-error';

/** The copy of the real cluster that the files describe. Throws ClusterError. */
export async function copyOf(
  files: readonly GivenFile[],
  seed: number,
  language: Language,
  tools?: ToolSetName,
): Promise<World> {
  try {
    return await rehearsalWorld(await planOfFiles(files, tools), seed);
  } catch (error) {
    if (!(error instanceof IncidentError || error instanceof RehearsalError)) throw error;
    throw new ClusterError('invalid-input', error.text[language]);
  }
}
