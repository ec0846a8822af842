import { IncidentError } from '../../incidents/problems';
import { planOfFiles } from '../../incidents/rehearsal/files';
import { RehearsalError } from '../../incidents/rehearsal/refusals';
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
