/** Chooses which instances of a promotable clone to promote. */

import type { Clone, Node, Resource } from '../../model/resource';
import { Role } from '../../model/role';
import { INFINITY } from '../../model/score';
import { currentRole, primitivesOf } from '../../model/tree';
import { type Board, NOWHERE } from '../board';
import { isAboutRoleOfClone, requirementsOf } from '../follow';
import { byPlacementOrder } from '../instance-rank';
import { byCriteria, higher, memoize, mergeSort } from '../ranking';
import type { ScoreSheet } from '../score-sheet';
import { banSource } from '../starting-scores';
import { type Score, source, sumOfTerms } from '../terms';
import { hasInfluence, partnerPreferences, withPreferences } from '../wishes';
import { promotionTerms } from './fitness';

function promotionScoreOf(board: Board, clone: Clone, instance: Resource): Score {
  const node = board.nodeOf(instance);
  const terms = node ? promotionTerms(board, { clone, instance, node }) : [];
  return { node, terms, value: node ? sumOfTerms(terms) : board.rules.inactivePromotionScore };
}

const isEligible = (score: Score): score is Score & { node: Node } => score.node !== null && score.value >= 0;

function withPromotionScore(start: ScoreSheet, { node, value, terms }: Score): ScoreSheet {
  const here = (amount: number) => (each: Node) => (each === node ? amount : undefined);
  const itemized = terms.reduce((sheet, term) => sheet.add(term, here(term.value)), start);
  const whole = start.add(source('promotion'), here(value));
  // Score addition saturates, so adding the terms one by one may give a different result than adding their sum.
  return node && itemized.scoreOn(node) === whole.scoreOn(node) ? itemized : whole;
}

/** The clone's node scores for the promoted role, including colocations and bans on that role. */
function promotionSheet(board: Board, clone: Clone, fitness: readonly Score[]): ScoreSheet {
  const { primaries, dependents } = board.links;
  const above = primaries
    .of(clone)
    .filter(({ dependentRole }) => dependentRole === Role.Promoted)
    .flatMap((link) => partnerPreferences(board, link.primary, link, 'dependents', new Set([clone])));
  const below = dependents
    .of(clone)
    .filter((link) => link.primaryRole === Role.Promoted && hasInfluence(link))
    .flatMap((link) => partnerPreferences(board, link.dependent, link, 'dependents', new Set([clone])));
  let sheet = fitness.filter(isEligible).reduce(withPromotionScore, board.sheet(clone));
  for (const wish of above)
    sheet = withPreferences(board, sheet, [wish], { drops: wish.link.score >= INFINITY ? 'onward' : 'any' });
  sheet = withPreferences(board, sheet, below, { drops: 'any', keepsNodes: true });
  for (const ban of board.cluster.bans)
    if (ban.resource === clone && ban.role === Role.Promoted) sheet = sheet.ban(banSource(ban), () => true);
  return sheet;
}

function mayBePromoted(
  board: Board,
  instance: Resource,
  { node, value }: Score,
  taken: readonly Node[],
  clone: Clone,
): boolean {
  const { hasQuorum, options } = board.cluster;
  if (!node) return false;
  const leftAlone = primitivesOf(instance).filter(
    (each) => board.isLeftAlone(each) && (each === instance || each.unmanaged !== 'node-maintenance'),
  );
  if (leftAlone.length > 0) return leftAlone.some(({ status }) => status.role === Role.Promoted);
  if (currentRole(instance) !== Role.Promoted && !hasQuorum && options.noQuorumPolicy === 'freeze') return false;
  const machine = node.connection?.container;
  if (value < 0 || !board.isUsable(node) || (machine && !board.nodeOf(machine))) return false;
  return taken.length < clone.promotedMax && taken.filter((each) => each === node).length < clone.promotedNodeMax;
}

/** The instances with their promotion scores, best first. */
function rankForPromotion(board: Board, clone: Clone): [Resource, Score][] {
  const instances = board.rankings.get(clone) ?? clone.children;
  const fitness = memoize((instance: Resource) => promotionScoreOf(board, clone, instance));
  const sheet = promotionSheet(board, clone, instances.map(fitness));
  board.write(clone, sheet);
  const scoreOf = memoize((instance: Resource) => {
    const own = fitness(instance);
    return isEligible(own) && own.terms[0]?.kind !== 'unmanaged' ? sheet.explain(own.node) : own;
  });
  const byMerit = byCriteria<Resource>(
    higher((instance) => scoreOf(instance).value),
    higher(currentRole),
    byPlacementOrder(board, (instance) => fitness(instance).value),
  );
  return mergeSort(instances, byMerit).map((instance) => [instance, scoreOf(instance)]);
}

/**
 * Unassigns each interleaved instance whose promoted role is colocated with a clone that has no instance on its node.
 */
function dropPartnerless(board: Board, clone: Clone): void {
  for (const instance of clone.children) {
    const isAlone = board.links.primaries
      .of(instance)
      .some(
        (link) =>
          link.dependentRole === Role.Promoted &&
          !isAboutRoleOfClone(link) &&
          requirementsOf(board, link, instance).some(({ kind }) => kind === 'impossible'),
      );
    for (const member of isAlone ? primitivesOf(instance) : []) {
      board.revoke(member, board.sheet(member));
      board.assign(member, NOWHERE);
    }
  }
}

export function electPromoted(board: Board, clone: Clone): void {
  if (!clone.promotable) return;
  dropPartnerless(board, clone);
  const ranking = rankForPromotion(board, clone);
  board.rankings.set(
    clone,
    ranking.map(([instance]) => instance),
  );
  const taken: Node[] = [];
  for (const [instance, score] of ranking) {
    board.promotionScores.set(instance, score);
    board.events.push({ kind: 'promotion', instance, node: score.node, score: score.value });
    if (!score.node || !mayBePromoted(board, instance, score, taken, clone)) continue;
    taken.push(score.node);
    for (const member of primitivesOf(instance)) board.setRole(member, Role.Promoted);
  }
}
