/** One scheduler input and what was decided for it. */

import { transitionSummary } from '../../pacemaker/scheduler/graph/summary';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Translated } from '../format/schema';
import { type Input, inputName } from './files/inputs';
import { printable } from './problems';
import { decisionsOf } from './story/decisions';
import type { Decision, FencingEvent } from './story/events';
import { fencingsOf } from './story/fencing';
import { inBoth } from './story/messages';
import { decisionText, fencingDecisionText } from './story/sentences';

export interface Step {
  /** Its path among the given files. */
  readonly file: string;
  /** `pe-input-6`, or the file's name. */
  readonly name: string;
  /** Unix ms. */
  readonly time: number;
  /** A CIB that somebody saved. Its decisions are what the scheduler would do. */
  readonly isSnapshot: boolean;
  readonly dc: string | null;
  readonly isQuorate: boolean;
  readonly fencing: readonly (Pick<FencingEvent, 'node' | 'action' | 'cause' | 'failure'> & {
    readonly text: Translated;
  })[];
  readonly decisions: readonly (Decision & { readonly text: Translated })[];
  /** As `crm_simulate` prints it. */
  readonly transition: readonly string[];
}

export function stepOf({ path, time, isSnapshot }: Input, result: SchedulerResult): Step {
  return {
    file: printable(path),
    name: printable(inputName(path)),
    time,
    isSnapshot,
    dc: result.cluster.dc?.name ?? null,
    isQuorate: result.cluster.hasQuorum,
    fencing: fencingsOf(result).map((event) => {
      const { node, action, cause, failure } = event;
      return { node, action, cause, failure, text: inBoth((language) => fencingDecisionText(event, language)) };
    }),
    decisions: decisionsOf(result).map((decision) => ({
      ...decision,
      text: inBoth((language) => decisionText(decision, language)),
    })),
    transition: transitionSummary(result.plan).map((line) => printable(line.replace(/^ *\* /, ''))),
  };
}
