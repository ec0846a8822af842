/** The decisions of one scheduler run about resources, each with its reason. */

import { whyMessages } from '../../analysis/why/messages';
import { exclusionText, reasonClause } from '../../analysis/why/sentence';
import { explainResult, type ResourceExplanation } from '../../pacemaker/explain/index';
import { ruledOutOf } from '../../pacemaker/explain/scores';
import { type Change, changesOf } from '../../pacemaker/scheduler/graph/changes';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import { inBoth, type Language, type Translated } from '../../text/translated';
import type { Decision } from './events';
import { storyMessages } from './messages';

export function decisionsOf(result: SchedulerResult): Decision[] {
  const fateOf = ({ resource, verb, from, to, action, cause }: Change) => {
    // In a group only one member's parameters may have changed, and the others follow it.
    const follows = verb === 'Restart' && Boolean(cause && 'other' in cause);
    return [resource.top.id, verb, from?.name, to?.name, action.blocked.holds, follows].join(' ');
  };
  const explained = new Map<string, ResourceExplanation | null>();
  return [...Map.groupBy(changesOf(result.plan), fateOf).values()].flatMap((changes) => {
    const [first] = changes;
    if (!first) return [];
    const { id, top } = first.resource;
    const subject = top.kind === 'clone' ? top.id : id;
    const explanation = explained.get(subject) ?? explainResult(result, subject);
    explained.set(subject, explanation);
    return {
      verb: first.verb,
      resources: [...new Set(changes.map(({ resource }) => resource.baseId))],
      from: first.from?.name ?? null,
      to: first.to?.name ?? null,
      isBlocked: first.action.blocked.holds,
      reason: explanation && reasonOf(result, first, explanation),
    };
  });
}

function reasonOf(result: SchedulerResult, change: Change, explanation: ResourceExplanation): Translated | null {
  const reason = inBoth((language) => clauseOf(result, change, explanation, language) ?? '');
  return reason.en === '' ? null : reason;
}

/** Why it cannot stay as it is matters more than why the new node was chosen, which the Why sentence tells. */
function clauseOf(
  { cluster }: SchedulerResult,
  { verb, resource, from, to, cause, action }: Change,
  explanation: ResourceExplanation,
  language: Language,
): string | null {
  const [t, why] = [storyMessages[language].reason, whyMessages[language]];
  const { outcome, scores, failures } = explanation;
  if (cause?.kind === 'no-quorum' || cause?.kind === 'quorum-freeze')
    return why.clause.noQuorum(cluster.options.noQuorumPolicy);
  if (action.blocked.holds && from?.unclean) return why.clause.waitsForFencing(storyMessages[language].node(from.name));
  const isPlaced = ['placed', 'member', 'clone'].includes(outcome.why.is);
  if (!isPlaced) return reasonClause(explanation, outcome.why, why);
  const failure = failures.find((each) => each.resource === resource.baseId && each.node === from?.name);
  if (failure && resource.status.failed) return t.failed(failure.operation);
  const left = from !== to && ruledOutOf(scores).find(({ node }) => node === from?.name);
  if (left && left.obstacle === 'unclean') return t.fenced(storyMessages[language].node(left.node));
  if (left) return t.cannotStay(exclusionText(explanation, left, why));
  if (resource.status.activeOn.length > 1 && verb !== 'Migrate') return t.multipleActive;
  if (cause && 'other' in cause && cause.other.resource) return t.dependsOn(cause.other.resource.baseId);
  if (verb === 'Restart' || verb === 'Reload') return outcome.restart || verb === 'Reload' ? t.redefined : null;
  // What is left tells why a node was chosen, which is no answer to these.
  if (action.blocked.holds || resource.top.kind === 'bundle') return null;
  if (outcome.why.is === 'clone' ? verb !== 'Promote' : from === to) return null;
  if (outcome.why.is === 'placed' && outcome.why.choice.by === 'equal') return from ? t.balanced : null;
  return reasonClause(explanation, outcome.why, why);
}
