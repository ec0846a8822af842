import type { Decision } from '../../../classroom/live/joining';
import { problemMessages } from '../../../classroom/live/messages';
import type { ClassError, Member } from '../../../classroom/live/protocol';
import { useSettings } from '../../shared/state/settings';
import { showFailure, useClass } from '../state';
import { server } from './connection';

/** Shows a refusal at the top of the page. */
export function attempt(request: Promise<unknown>): void {
  useClass.setState({ failure: null });
  request.catch(({ problem }: ClassError) =>
    showFailure(new Error(problemMessages[useSettings.getState().language][problem])),
  );
}

export const lowerHand = (student: string): void => attempt(server.lowerHand(student));
export const removeStudent = (student: string): void => attempt(server.remove(student));
export const decide = (request: string, decision: Decision): void => attempt(server.decide(request, decision));

/** Long enough for a new tab to load and read it. */
const BLOB_MS = 120_000;

/** It spares the tab a replay of the student's earlier steps, so the cluster opens without it too. */
async function confirmedEndUrl(student: string): Promise<string | undefined> {
  const file = await server.confirmedEnd(student).catch(() => undefined);
  if (!file?.size) return undefined;

  const url = URL.createObjectURL(file);
  setTimeout(() => URL.revokeObjectURL(url), BLOB_MS);
  return url;
}

export function openCluster({ id, name }: Member): void {
  attempt(
    Promise.all([server.cluster(id), confirmedEndUrl(id)]).then(([code, confirmed]) => {
      const fields = new URLSearchParams({ copy: name, ...(confirmed && { confirmed }) });
      // The tab runs a student's input, so it gets neither this page nor its session storage.
      window.open(`./#follow=${code}&${fields}`, '_blank', 'noopener');
    }),
  );
}
