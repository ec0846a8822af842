/** A resource's scores on each node, and how they determined the choice of node. */

import type { SchedulerResult } from '../scheduler/index';
import type { Node, Resource } from '../scheduler/model/resource';
import { INFINITY } from '../scheduler/model/score';
import { isRemote, primitivesOf } from '../scheduler/model/tree';
import type { Score, ScoreTerm } from '../scheduler/placement/terms';
import type { Choice, ExplainedScore, NodeScore, Obstacle, RuledOut } from './explanation';

/** Why a node cannot run any resource; null if it can. */
function obstacleOf({ placement, plan }: SchedulerResult, node: Node): Obstacle | null {
  if (plan.unclean.has(node)) return 'unclean';
  if (!placement.isOnline(node)) return 'offline';
  if (node.pending) return 'pending';
  if (placement.isLeaving(node)) return 'shutdown';
  if (node.standby) return node.standby === 'on-fail' ? 'standby-on-fail' : 'standby';
  return node.maintenance ? 'maintenance' : null;
}

/**
 * The terms of a score. A ticket ban is labeled with the ticket's name instead of the constraint's id, since users know
 * the ticket.
 */
function termsOf({ cluster }: SchedulerResult, score: Score | undefined): ScoreTerm[] {
  return (score?.terms ?? []).map((term) => {
    const ticket = term.kind === 'ticket' && cluster.constraints.tickets.find(({ source }) => source === term.from);
    return ticket ? { ...term, from: ticket.ticket.id } : term;
  });
}

export function promotionScore(result: SchedulerResult, instance: Resource): ExplainedScore | null {
  const score = result.placement.promotionScoreOf(instance);
  return score && { node: score.node?.name ?? '', score: score.value, terms: termsOf(result, score) };
}

/** The scores of a resource on all nodes that may ever run it. */
export function nodeScores(result: SchedulerResult, resource: Resource): NodeScore[] {
  const { cluster, placement } = result;
  const scores = new Map(placement.scoresOf(resource).map((score) => [score.node, score]));
  const primitives = primitivesOf(resource);
  return cluster.nodes
    .filter((node) => !isRemote(node) || (scores.get(node)?.value ?? -INFINITY) > -INFINITY)
    .map((node) => ({
      node: node.name,
      score: scores.get(node)?.value ?? null,
      terms: termsOf(result, scores.get(node)),
      obstacle: obstacleOf(result, node) ?? (scores.has(node) ? null : 'unknown-node'),
      running: primitives.some(({ status }) => status.activeOn.includes(node)),
      chosen: primitives.some((each) => placement.of(each).node === node),
    }));
}

/** The nodes that cannot run the resource, each with the reason that excludes it. */
export function ruledOutOf(scores: readonly NodeScore[]): RuledOut[] {
  return scores.flatMap(({ node, obstacle, score, terms }): RuledOut[] => {
    if (obstacle) return [{ node, obstacle, term: null }];
    if (score === null || score >= 0) return [];
    const term = terms.find(({ value }) => value <= -INFINITY) ?? lowest(terms);
    return [{ node, obstacle: null, term }];
  });
}

const lowest = (terms: readonly ScoreTerm[]): ScoreTerm | null =>
  [...terms].sort((a, b) => a.value - b.value)[0] ?? null;

export const sameTerm = (a: ScoreTerm, b: ScoreTerm): boolean =>
  a.kind === b.kind && a.from === b.from && a.other === b.other;

/** Explains the choice of a node by comparing it with the next best node. */
export function choiceOf(node: Node, scores: readonly NodeScore[]): Choice {
  const ruledOut = ruledOutOf(scores);
  const own = scores.find((each) => each.node === node.name);
  const rivals = scores.filter(
    (each) => each.node !== node.name && each.obstacle === null && each.score !== null && each.score >= 0,
  );
  const rival = rivals.sort((a, b) => (b.score ?? 0) - (a.score ?? 0))[0];
  const base = { node: node.name, ruledOut };
  if (!rival || !own) {
    // If one colocation or group term excludes every other usable node, that term is the reason for the placement.
    const usable = ruledOut.filter(({ obstacle }) => obstacle === null);
    const term = usable[0]?.term ?? null;
    const shared = term !== null && usable.every((each) => each.term && sameTerm(each.term, term));
    if (shared && (term.kind === 'colocation' || term.kind === 'group'))
      return { ...base, by: 'terms', terms: [term], rival: null };
    return { ...base, by: 'only', terms: [], rival: null };
  }
  const difference = (own.score ?? 0) - (rival.score ?? 0);
  if (difference > 0) return { ...base, by: 'terms', terms: decisiveTerms(own, rival), rival: rival.node };
  const stays = own.running;
  return { ...base, by: stays ? 'stays' : 'equal', terms: [], rival: rival.node };
}

/**
 * The two score terms that most favor `own` over `rival`, largest first. A term against the rival keeps its negative
 * sign.
 */
function decisiveTerms(own: NodeScore, rival: NodeScore): ScoreTerm[] {
  const found: { term: ScoreTerm; weight: number }[] = [];
  for (const term of own.terms) {
    const there = rival.terms.find((each) => sameTerm(each, term))?.value ?? 0;
    if (term.value > there) found.push({ term, weight: term.value - there });
  }
  for (const term of rival.terms) {
    if (own.terms.some((each) => sameTerm(each, term)) || term.value >= 0) continue;
    found.push({ term, weight: -term.value });
  }
  return found
    .sort((a, b) => b.weight - a.weight)
    .slice(0, 2)
    .map(({ term }) => term);
}
