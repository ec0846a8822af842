import { nodeScores, promotionScore } from '../../pacemaker/explain/scores';
import type { SchedulerResult } from '../../pacemaker/scheduler/index';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Resource } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import { activeNodes, primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { type ScoreTerm, sumOfTerms, type TermKind } from '../../pacemaker/scheduler/placement/terms';
import { descendant } from '../../xml/walk';
import type { RankingView, ScoreView, TermView } from './placement-view';

const KINDS: Partial<Record<TermKind, TermView['kind']>> = {
  location: 'preference',
  stickiness: 'stickiness',
  colocation: 'resource',
  group: 'resource',
  wishes: 'resource',
  promotion: 'agent',
  failures: 'failures',
};

/** The node attribute from which a location constraint takes its score, if it does. */
function scoreAttributeOf({ cib }: Cluster, id: string | null): string | undefined {
  const constraints = descendant(cib, 'configuration', 'constraints')?.children ?? [];
  const constraint = constraints.find(({ attributes }) => attributes.id === id);

  return constraint?.children.map(({ attributes }) => attributes['score-attribute']).find(Boolean);
}

function termOf(cluster: Cluster, { kind, from, other, value }: ScoreTerm): TermView {
  const attribute = kind === 'location' && scoreAttributeOf(cluster, from);
  if (attribute) return { kind: 'attribute', name: attribute, value };

  const shown = KINDS[kind] ?? 'other';
  return shown === 'resource' && other ? { kind: shown, name: other, value } : { kind: shown, value };
}

/** The terms that count: one that replaces the score cancels those before it. */
function termsOf(cluster: Cluster, terms: readonly ScoreTerm[]): TermView[] {
  const replacing = terms.findLastIndex(({ replaces }) => replaces);

  return terms
    .slice(Math.max(0, replacing))
    .filter(({ value }) => value !== 0)
    .map((term) => termOf(cluster, term));
}

function placementScores(result: SchedulerResult, resource: Resource): ScoreView[] {
  // A group is placed wherever its first member is placed.
  const leader = resource.children[0] ?? resource;

  return nodeScores(result, leader).flatMap(({ node, score, terms, obstacle, chosen }) => {
    if (score === null) return [];

    // crm_simulate prints the scores before a lack of capacity rules a node out.
    const printed = terms.filter(({ kind }) => kind !== 'utilization');
    const isTooSmall = printed.length < terms.length;
    return {
      machine: node,
      total: isTooSmall ? sumOfTerms(printed) : score,
      terms: termsOf(result.cluster, printed),
      isRuledOut: obstacle !== null || isTooSmall,
      isChosen: chosen,
    };
  });
}

/** Only a running instance can be promoted, so the others are left out. */
export function promotionScores(result: SchedulerResult, clone: Resource): ScoreView[] {
  return clone.children.flatMap((instance) => {
    const score = promotionScore(result, instance);
    if (!score || !activeNodes(instance).some(({ name }) => name === score.node)) return [];

    return {
      machine: score.node,
      total: score.score,
      terms: termsOf(result.cluster, score.terms),
      isRuledOut: false,
      isChosen: primitivesOf(instance).some((each) => result.placement.of(each).role === Role.Promoted),
    };
  });
}

/** Each node's score for a resource. An ordinary clone runs everywhere, so it has no ranking. */
export function rankingOf(
  result: SchedulerResult,
  resource: Resource,
  machineOf: (node: string) => string,
): RankingView | undefined {
  const isPromotion = resource.kind === 'clone' && resource.promotable;
  if (!isPromotion && resource.kind !== 'primitive' && resource.kind !== 'group') return undefined;

  const scores = isPromotion ? promotionScores(result, resource) : placementScores(result, resource);
  return {
    resource: isPromotion ? (resource.children[0]?.baseId ?? resource.id) : resource.id,
    isPromotion,
    scores: scores.map((score) => ({ ...score, machine: machineOf(score.machine) })),
  };
}
