/** Holds the accounts of an incident's damaged logs against the truth. They may say less, but nothing false. */

import { type Incident, openIncident } from '../../src/incidents/incident';
import { IncidentError } from '../../src/incidents/problems';
import { bytesOf } from '../../src/machine/bytes';
import { judge } from './check';
import { damaged } from './damage';
import type { Generated } from './generate';
import { falseStates } from './states';

export interface ExcerptVerdict {
  readonly how: string;
  /** How many events and outages the account tells. */
  readonly claims: number;
  readonly falsehoods: string[];
}

/** Null if no line of the cluster is left, so that the files are refused. */
export async function openLogs(files: Generated['files'], time: number): Promise<Incident | null> {
  try {
    return await openIncident(
      files.map(({ path, content }) => ({ path, bytes: bytesOf(content), time, isFromArchive: true })),
    );
  } catch (error) {
    if (error instanceof IncidentError && error.kind === 'no-cib') return null;
    throw error;
  }
}

export async function judgeExcerpts(incident: Generated, rounds = 3): Promise<ExcerptVerdict[]> {
  const verdicts: ExcerptVerdict[] = [];
  for (let round = 0; round < rounds; round++) {
    const { how, files } = damaged(incident, round);
    const opened = await openLogs(files, incident.to);
    if (!opened) continue;
    const { story, log } = opened;
    const { events, outages, falseEvents, falseOutages } = judge(incident, story);
    const states = falseStates(incident, story, [log[0]?.time ?? 0, log.at(-1)?.time ?? 0]);
    verdicts.push({
      how: `excerpt ${round} (${how})`,
      claims: events + outages,
      falsehoods: [...falseEvents, ...falseOutages, ...states],
    });
  }
  return verdicts;
}
