/** Which instances of a promotable clone are promoted. */

import { Exit } from '../model/history';
import type { Clone, Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { currentRole, primitivesOf } from '../model/tree';
import { agentScore } from './agent-scores';
import { type Board, roleLimit } from './board';
import { concernsRole, hostsInRole, isAboutRoleOfClone, linkSource, playsRole, pullsOf } from './follow';
import { byClaim } from './instance-rank';
import { byCriteria, higher, ranked } from './ranking';
import type { ScoreSheet } from './score-sheet';
import { banSource } from './starting-scores';
import { type ScoreTerm, type Source, source, sumOfTerms, type TermKind } from './terms';
import { placeOf, wishesAround, wishOf, withWishes } from './wishes';

const term = (why: Source, value: number, replaces = false): ScoreTerm => ({ ...why, value, replaces });

/** The role that a primitive is bound to, whatever its promotion score; Unknown if it is free. */
function boundRole(board: Board, primitive: Primitive): Role {
  if (!board.nodeOf(primitive)) return Role.Stopped;
  if (!board.isLeftAlone(primitive)) return roleLimit(primitive);
  return isSeenUnpromoted(primitive) ? Role.Unpromoted : Role.Started;
}

/** What rules out the promotion of an instance. Of a group, the member that is bound to the highest role decides. */
function obstacleOf(board: Board, instance: Resource): TermKind | null {
  const [member] = ranked(
    primitivesOf(instance),
    higher((each) => boundRole(board, each)),
  );
  if (!member || [Role.Unknown, Role.Started].some((role) => role === boundRole(board, member))) return null;
  if (board.isLeftAlone(member)) return 'unmanaged';
  if (member.targetRole !== null) return 'target-role';
  return member.status.roleLimit === null ? 'group' : 'failed-operation';
}

/** A successful start leaves the role open; a probe, a demotion or a start that went wrong settles it. */
function isSeenUnpromoted({ status }: Primitive): boolean {
  const entries = status.histories.flatMap(({ sinceStart }) => sinceStart);
  const hasStarted = entries.some(({ task, exit }) => task === 'start' && exit === Exit.Success);
  return status.role === Role.Unpromoted && (!hasStarted || entries.some(({ task }) => task === 'demote'));
}

/** An instance's own fitness for promotion on its node. If it is negative, nothing else can make up for it. */
function fitness(board: Board, clone: Clone, instance: Resource, node: Node): ScoreTerm[] {
  const obstacle = obstacleOf(board, instance);
  const terms = [
    obstacle ? term(source(obstacle), -INFINITY) : term(source('promotion'), agentScore(board, instance, node) ?? -1),
  ];
  const { constraints } = board.cluster;
  for (const { resource, role, scores, source: id } of constraints.locations) {
    const score = role === Role.Promoted ? scores.get(node) : undefined;
    if (score !== undefined && [instance, clone, clone.top].includes(resource))
      terms.push(term(source('location', id), score));
  }
  for (const link of board.links.primaries.of(instance)) {
    if (isAboutRoleOfClone(link)) {
      if (link.dependentRole !== Role.Promoted) continue;
      const isThere = hostsInRole(board, link).some(([host]) => host === node);
      if (isThere) terms.push(term(linkSource(link), link.score));
      else if (link.score >= INFINITY) terms.push(term(linkSource(link), -INFINITY, true));
      continue;
    }
    if (!concernsRole(link, instance)) continue;
    for (const pull of pullsOf(board, link, instance)) {
      const host = pull.kind === 'beside' && board.nodeOf(pull.primary);
      if (!host) continue;
      if (placeOf(host, link) !== placeOf(node, link)) {
        if (link.score >= INFINITY && link.dependentRole === Role.Promoted)
          terms.push(term(linkSource(link), -INFINITY));
      } else if (playsRole(board, link, pull.primary)) {
        terms.push(term(linkSource(link), link.dependentRole === Role.Unpromoted ? -link.score : link.score));
      }
    }
  }
  return terms;
}

/** The clone's scores, with all that the promoted role is colocated with. */
function withPromotedRole(board: Board, clone: Clone, start: ScoreSheet): ScoreSheet {
  let sheet = start;
  for (const link of board.links.primaries.of(clone)) {
    if (link.dependentRole !== Role.Promoted) continue;
    const wishes = wishOf(board, link.primary, link, 'dependents', new Set([clone]));
    sheet = withWishes(board, sheet, wishes, { drops: link.score < INFINITY ? 'any' : 'onward' });
  }
  const wishes = wishesAround(board, clone, 'dependents').filter(({ link }) => link.primaryRole === Role.Promoted);
  sheet = withWishes(board, sheet, wishes, { drops: 'any', keepsNodes: true });
  for (const ban of board.cluster.bans)
    if (ban.role === Role.Promoted && ban.resource.top === clone.top)
      sheet = sheet.ban(banSource(ban), (node) => (ban.node ?? node) === node);
  return sheet;
}

export function promote(board: Board, clone: Clone): void {
  const own = new Map<Resource, ScoreTerm[]>();
  let sheet = board.sheet(clone);
  for (const instance of clone.children) {
    const node = board.nodeOf(instance);
    if (!node) continue;
    const staysPromoted = board.roleOf(instance) === Role.Promoted;
    const terms = staysPromoted ? [term(source('unmanaged'), INFINITY)] : fitness(board, clone, instance, node);
    own.set(instance, terms);
    if (sumOfTerms(terms) >= 0)
      for (const { value, ...why } of terms) sheet = sheet.add(why, (each) => (each === node ? value : undefined));
  }
  sheet = withPromotedRole(board, clone, sheet);
  board.write(clone, sheet);

  for (const instance of clone.children) {
    const node = board.nodeOf(instance);
    const terms = own.get(instance) ?? [];
    const value = sumOfTerms(terms);
    const isShared = node && value >= 0 && board.roleOf(instance) !== Role.Promoted;
    board.promotionScores.set(instance, isShared ? sheet.explain(node) : { node, value, terms });
  }
  const scoreOf = (instance: Resource) => board.promotionScores.get(instance)?.value ?? 0;
  const queue = ranked(
    board.rankings.get(clone) ?? [],
    byCriteria(
      higher(scoreOf),
      higher(currentRole),
      byClaim(board, (instance) => sumOfTerms(own.get(instance) ?? [])),
    ),
  );
  board.rankings.set(clone, queue);
  const promotedOn: Node[] = [];
  for (const instance of queue) {
    const node = board.nodeOf(instance);
    board.moments.push({ kind: 'promotion', instance, node, score: scoreOf(instance) });
    if (!node || scoreOf(instance) < 0) continue;
    const isEligible = primitivesOf(instance).some((each) => board.isLeftAlone(each))
      ? board.roleOf(instance) === Role.Promoted
      : promotedOn.length < clone.promotedMax &&
        promotedOn.filter((each) => each === node).length < clone.promotedNodeMax &&
        board.isUsable(node) &&
        hasMachine(board, node);
    if (!isEligible || isFrozen(board, instance)) continue;
    promotedOn.push(node);
    for (const primitive of primitivesOf(instance)) board.setRole(primitive, Role.Promoted);
  }
}

/** A guest whose machine has no place goes down, even if its connection has one. */
function hasMachine(board: Board, { connection }: Node): boolean {
  return !connection?.container || board.nodeOf(connection.container) !== null;
}

/** Under no-quorum-policy=freeze, a partition without quorum promotes nothing new. */
const isFrozen = ({ cluster }: Board, instance: Resource): boolean =>
  !cluster.hasQuorum && cluster.options.noQuorumPolicy === 'freeze' && currentRole(instance) < Role.Promoted;
