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

export function openCluster({ id, name }: Member): void {
  // The tab runs a student's input, so it gets neither this page nor its session storage.
  attempt(
    server
      .cluster(id)
      .then((code) => window.open(`./#follow=${code}&${new URLSearchParams({ copy: name })}`, '_blank', 'noopener')),
  );
}
