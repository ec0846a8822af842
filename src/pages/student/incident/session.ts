/** The open incident. It lives in memory only, and outlasts visits to other pages. */

import { useEffect, useState } from 'react';
import { create } from 'zustand';
import type { ChosenFile, IncidentRequests, Progress } from '../../../engine/incident/protocol';
import type { Translated } from '../../../engine/ports';
import type { Story } from '../../../lab/incident/incident';
import { showError } from '../../shared/state/actions';
import { IncidentReader } from './reader';

interface IncidentSession {
  readonly open: {
    readonly id: number;
    readonly reader: IncidentReader;
    readonly story: Story;
    readonly name: string;
  } | null;
  /** While other files are being read, the open incident stays. */
  readonly opening: { readonly reader: IncidentReader; readonly name: string; readonly progress: Progress } | null;
  readonly refusal: Translated | null;
  readonly step: number;
  /** The moment that the logs show: the step's, or that of the chosen event. */
  readonly time: number;
  /** The resource that is explained. */
  readonly resource: string | null;
}

export const useIncident = create<IncidentSession>()(() => ({
  open: null,
  opening: null,
  refusal: null,
  step: 0,
  time: 0,
  resource: null,
}));

export function goTo(step: number, time?: number): void {
  const found = useIncident.getState().open?.story.steps[step];
  if (found) useIncident.setState({ step, time: time ?? found.time });
}

export function cancelOpening(): void {
  useIncident.getState().opening?.reader.close();
  useIncident.setState({ opening: null });
}

export function closeIncident(): void {
  useIncident.getState().open?.reader.close();
  useIncident.setState({ open: null, refusal: null, resource: null });
}

let opened = 0;

export async function openFiles(files: readonly ChosenFile[]): Promise<void> {
  cancelOpening();
  const names = [...new Set(files.map(({ path }) => path.replace(/\/.*/, '')))];
  const name = names.length > 1 ? `${names[0]} +${names.length - 1}` : (names[0] ?? '');
  const show = (progress: Progress) => useIncident.setState({ opening: { reader, name, progress }, refusal: null });
  const reader = new IncidentReader(show);
  show({ phase: 'unpacking', percent: 0 });
  const answer = await reader.ask('open', files).catch(showError);
  if (!answer || 'refusal' in answer) {
    cancelOpening();
    useIncident.setState({ refusal: answer ? answer.refusal : null });
    return;
  }
  const { story } = answer;
  closeIncident();
  useIncident.setState({ open: { id: ++opened, reader, story, name }, opening: null });
  const { turningPoint } = story.summary;
  goTo(turningPoint?.step ?? story.steps.length - 1, turningPoint?.time);
}

/** The latest answer to a request, which is made again when `params` change. The previous one stays meanwhile. */
export function useAnswer<N extends Exclude<keyof IncidentRequests, 'open'>>(
  request: N,
  params: IncidentRequests[N]['params'],
): IncidentRequests[N]['answer'] | null {
  const reader = useIncident(({ open }) => open?.reader);
  const [answer, setAnswer] = useState<IncidentRequests[N]['answer'] | null>(null);
  const key = JSON.stringify(params);
  useEffect(() => {
    let isWanted = true;
    reader?.ask(request, JSON.parse(key)).then((answered) => isWanted && setAnswer(answered), showError);
    return () => {
      isWanted = false;
    };
  }, [reader, request, key]);
  return answer;
}
