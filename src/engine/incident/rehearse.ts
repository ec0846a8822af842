import { IncidentError } from '../../lab/incident/problems';
import { planOfFiles } from '../../lab/rehearsal/files';
import { RehearsalError } from '../../lab/rehearsal/refusals';
import type { ChosenFile, IncidentRequests } from './protocol';
import { readChosen } from './read-chosen';

export async function planOfChosen(chosen: readonly ChosenFile[]): Promise<IncidentRequests['rehearse']['answer']> {
  try {
    return { plan: await planOfFiles(await readChosen(chosen)) };
  } catch (error) {
    if (error instanceof IncidentError || error instanceof RehearsalError) return { refusal: error.text };
    throw error;
  }
}
