/** Computes the terms of an instance's promotion score on its assigned node. */

import { Exit } from '../../model/history';
import type { Clone, Node, Primitive, Resource } from '../../model/resource';
import { Role } from '../../model/role';
import { INFINITY } from '../../model/score';
import { primitivesOf } from '../../model/tree';
import { agentScore } from '../agent-scores';
import { type Board, roleLimit } from '../board';
import { concernsRole, hasPrimaryRole, hostsInRole, isAboutRoleOfClone, linkSource, requirementsOf } from '../follow';
import type { Link } from '../links';
import { type ScoreTerm, type Source, source } from '../terms';
import { placeOf } from '../wishes';
import { limitSource } from './primitive';

interface Candidate {
  readonly clone: Clone;
  readonly instance: Resource;
  readonly node: Node;
}

type Contribution = (board: Board, candidate: Candidate) => ScoreTerm[];

const term = (why: Source, value: number, replaces = false): ScoreTerm => ({
  kind: why.kind,
  from: why.from,
  other: why.other,
  value,
  replaces,
});

/** Whether nothing but monitors has run since a successful start. */
function isFreshlyStarted({ status }: Primitive): boolean {
  return status.histories.some(({ entries }) => {
    const last = entries.findLast(({ task }) => ['start', 'stop', 'promote', 'demote'].includes(task));
    return last?.task === 'start' && last.exit === Exit.Success;
  });
}

/**
 * A term that forces or forbids promotion regardless of other scores, or null. In a group, the active unmanaged members
 * decide.
 */
function overridingTerm(board: Board, { instance }: Candidate): ScoreTerm | null {
  const members = primitivesOf(instance);
  const held = members.filter((each) => board.isLeftAlone(each) && board.nodeOf(each));
  if (held.some(({ status }) => status.role === Role.Promoted)) return term(source('unmanaged'), INFINITY);
  if (!held.every(isFreshlyStarted)) return term(source('unmanaged'), -INFINITY);
  const demoted = members.find(
    (each) => !held.includes(each) && roleLimit(each) === Role.Unpromoted && board.nodeOf(each),
  );
  if (demoted) return term(limitSource(demoted), -INFINITY);
  const stopped = held.length === 0 && members.find((each) => !board.nodeOf(each));
  if (!stopped) return null;
  return term(roleLimit(stopped) === Role.Stopped ? limitSource(stopped) : source('group'), -INFINITY);
}

const fromAgent: Contribution = (board, { instance, node }) => [
  term(source('promotion'), agentScore(board, instance, node) ?? -1),
];

const fromLocations: Contribution = ({ cluster }, { clone, instance, node }) =>
  cluster.constraints.locations
    .filter(
      ({ resource, role, scores }) =>
        role === Role.Promoted &&
        (resource === instance || resource === clone || resource === clone.top) &&
        scores.get(node),
    )
    .map(({ scores, source: id }) => term(source('location', id), scores.get(node) ?? 0));

function colocationTerms(board: Board, link: Link, { instance, node }: Candidate): ScoreTerm[] {
  const why = linkSource(link);
  const isMandatory = link.score >= INFINITY;
  const isNear = (host: Node | null) => host !== null && placeOf(host, link) === placeOf(node, link);
  const score = link.dependentRole === Role.Unpromoted ? -link.score : link.score;
  if (isAboutRoleOfClone(link)) {
    if (!board.isSettled(link.primary) || link.dependentRole !== Role.Promoted) return [];
    if (hostsInRole(board, link).some(([host]) => host === node)) return [term(why, score)];
    return isMandatory ? [term(why, -INFINITY, true)] : [];
  }
  return requirementsOf(board, link, instance).flatMap((pull) => {
    if (pull.kind !== 'beside' || !hasPrimaryRole(board, link, pull.primary)) return [];
    const host = board.nodeOf(pull.primary);
    if (!host) return [];
    if (isNear(host)) return [term(why, score)];
    return isMandatory && link.dependentRole === Role.Promoted ? [term(why, -INFINITY)] : [];
  });
}

const fromColocations: Contribution = (board, candidate) =>
  board.links.primaries
    .of(board.rules.instancesInheritAll ? candidate.clone : candidate.instance)
    .filter((link) => concernsRole(link, candidate.instance))
    .flatMap((link) => colocationTerms(board, link, candidate));

const CONTRIBUTIONS = [fromAgent, fromLocations, fromColocations];

export function promotionTerms(board: Board, candidate: Candidate): ScoreTerm[] {
  const settled = overridingTerm(board, candidate);
  return settled
    ? [settled]
    : ([] as ScoreTerm[]).concat(...CONTRIBUTIONS.map((contribution) => contribution(board, candidate)));
}
