/** One scheduler input and what was decided for it. */

import { transitionSummary } from '../pacemaker/scheduler/graph/summary';
import type { SchedulerResult } from '../pacemaker/scheduler/index';
import { isPromotable } from '../pacemaker/scheduler/model/tree';
import { inBoth, type Translated } from '../text/translated';
import { type Input, inputName } from './files/inputs';
import { say } from './pasted/messages';
import { printable } from './problems';
import { decisionsOf } from './story/decisions';
import type { Decision, FenceNeed } from './story/events';
import { fenceNeedsOf } from './story/fence-needs';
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
  /** Set if it was read from configuration text. It has no time of its own then, and its decisions are those of a fresh start. */
  readonly fromText?: 'whole' | 'partial';
  /** Of a fresh start: what follows that its decisions can't show. */
  readonly sequel?: Translated;
  readonly dc: string | null;
  readonly isQuorate: boolean;
  readonly fencing: readonly (FenceNeed & { readonly text: Translated })[];
  readonly decisions: readonly (Decision & { readonly text: Translated })[];
  /** As `crm_simulate` prints it. */
  readonly transition: readonly string[];
}

/** What the text lacks could change any decision, so part of a configuration has none. */
export function asTextStep(step: Step, isWhole: boolean, result: SchedulerResult | null): Step {
  if (!isWhole) return { ...step, fromText: 'partial', fencing: [], decisions: [], transition: [] };

  const isDecided = (verb: Decision['verb'], id: string) =>
    step.decisions.some((each) => each.verb === verb && each.resources.includes(id));
  const promotable = (result?.cluster.all ?? []).flatMap((each) =>
    each.kind === 'primitive' && isPromotable(each) ? each.baseId : [],
  );
  const waiting = [...new Set(promotable)].filter((id) => isDecided('Start', id) && !isDecided('Promote', id));

  const sequel = waiting.length > 0 && say((t) => t.beforePromotion(waiting.join(', ')));
  return { ...step, fromText: 'whole', ...(sequel && { sequel }) };
}

/** `time` is the input's, corrected for its DC's clock. Nothing is decided for a CIB that Pacemaker would refuse. */
export function stepOf({ path, isSnapshot }: Input, time: number, result: SchedulerResult, isValid: boolean): Step {
  const dc = result.cluster.dc?.name ?? null;
  return {
    file: printable(path),
    name: printable(inputName(path)),
    time,
    isSnapshot,
    dc,
    isQuorate: result.cluster.hasQuorum,
    fencing: (isValid ? fenceNeedsOf(result) : []).map((need) => ({
      ...need,
      text: inBoth((language) => fencingDecisionText(need, dc, language)),
    })),
    decisions: (isValid ? decisionsOf(result) : []).map((decision) => ({
      ...decision,
      text: inBoth((language) => decisionText(decision, language, isSnapshot ? 'hypothetical' : 'planned')),
    })),
    transition: (isValid ? transitionSummary(result.plan) : []).map((line) => printable(line.replace(/^ *\* /, ''))),
  };
}
