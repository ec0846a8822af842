import { type Incident, openIncident } from '../../incidents/incident';
import { searchLog } from '../../incidents/logs/search';
import { IncidentError } from '../../incidents/problems';
import { explainResult } from '../../pacemaker/explain/index';
import type { ChosenFile, FromIncident, IncidentRequests, ToIncident } from './protocol';
import { readChosen } from './read-chosen';
import { stepView } from './view';

type Send = (message: FromIncident) => void;

let incident: Incident | undefined;
let opened: readonly ChosenFile[] = [];

export async function serveIncident(message: ToIncident, send: Send): Promise<void> {
  send({ answerTo: message.id, answer: await answer(message, send) });
}

function answer({ request, params }: ToIncident, send: Send): unknown {
  if (request === 'open') return open(params, send);
  if (request === 'rehearse') return import('./rehearse').then(({ planOfChosen }) => planOfChosen(opened));
  if (request === 'log') return searchLog(incident?.log ?? [], params);
  const result = incident?.resultAt(params.step);
  if (!incident || !result) return null;
  if (request === 'explain') return { explanation: explainResult(result, params.resource) };
  return stepView(
    result,
    incident.story.events.filter(({ step }) => step <= params.step),
  );
}

async function open(chosen: readonly ChosenFile[], send: Send): Promise<IncidentRequests['open']['answer']> {
  opened = chosen;
  try {
    const files = await readChosen(chosen);
    let last = '';
    incident = await openIncident(files, (phase, fraction) => {
      const percent = Math.floor(fraction * 100);
      if (last !== `${phase}${percent}`) send({ progress: { phase, percent } });
      last = `${phase}${percent}`;
    });
    return { story: incident.story };
  } catch (error) {
    if (error instanceof IncidentError) return { refusal: error.text };
    throw error;
  }
}
