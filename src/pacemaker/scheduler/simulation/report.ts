import type { Element } from '../../../world/xml';
import { statusLines, warningLines } from '../../display/cluster-text';
import type { SchedulerResult } from '..';
import { transitionSummary } from '../graph/summary';
import { readStatus } from '../state';
import { formatMoment } from '../values/iso8601';
import { simulate } from './simulate';

/** The moment, in Unix milliseconds, for which a saved scheduler input was calculated. */
export function executionDate(cib: Element): number | null {
  const seconds = Number.parseInt(cib.attributes['execution-date'] ?? '', 10);
  return seconds > 0 ? seconds * 1000 : null;
}

/** The output of `crm_simulate --simulate`. */
export function simulationReport(
  { cluster: { cib, release }, plan, transition }: SchedulerResult,
  now: number,
): string {
  const date = executionDate(cib);
  const moment = date === null ? [] : [`Using the original execution date of: ${formatMoment(date / 1000)}`];
  const before = readStatus(cib, now, { release });
  const simulation = simulate(cib, transition, now, { release });
  return [
    ...moment,
    ...warningLines(before),
    'Current cluster status:',
    ...statusLines(before),
    '',
    'Transition Summary:',
    ...transitionSummary(plan),
    '',
    'Executing Cluster Transition:',
    ...simulation.lines,
    ...moment,
    '',
    'Revised Cluster Status:',
    ...statusLines(readStatus(simulation.cib, now, { pending: false, release })),
    '',
  ].join('\n');
}
