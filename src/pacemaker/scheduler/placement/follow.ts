/**
 * Applies a colocation to its dependent: adjusts the dependent's node scores according to where the primary was placed.
 */

import type { Bundle, Clone, Node, Resource } from '../model/resource';
import { Role } from '../model/role';
import { INFINITY } from '../model/score';
import { cloneOf, primitivesOf } from '../model/tree';
import type { Board } from './board';
import type { Link } from './links';
import { rankNodes } from './node-choice';
import type { ScoreSheet } from './score-sheet';
import { baseScoreOf } from './starting-scores';
import { type Source, source } from './terms';
import { placeOf } from './wishes';

export const linkSource = (link: Link): Source =>
  source(link.implied ?? 'colocation', link.source || null, link.primary.baseId);

const isBlocked = (resource: Resource): boolean => primitivesOf(resource).some((each) => each.blocked);

/** The requirement that a colocation places on its dependent, given the placements so far. */
export type Requirement =
  /** The dependent must run with this primitive, or apart from it if the score is negative. */
  | { readonly kind: 'beside'; readonly primary: Resource }
  /** The dependent must run on one of these nodes. */
  | { readonly kind: 'among'; readonly nodes: readonly Node[] }
  /** The dependent is an interleaved instance with no matching instance of the primary. */
  | { readonly kind: 'impossible' };

export function requirementsOf(board: Board, link: Link, dependent: Resource, primary = link.primary): Requirement[] {
  if (!board.isSettled(primary)) return [];
  const onParts = (parts: readonly Resource[]) => parts.flatMap((part) => requirementsOf(board, link, dependent, part));
  const isMandatory = link.score >= INFINITY;
  switch (primary.kind) {
    case 'primitive':
      return [{ kind: 'beside', primary }];
    case 'group':
      // A mandatory dependent needs the whole group to run, so it follows the last member.
      if (primary.colocated) return onParts(isMandatory ? primary.children.slice(-1) : primary.children.slice(0, 1));
      return isMandatory ? [] : onParts(primary.children);
    default: {
      if (isInterleaved(link, primary)) {
        const counterpart = counterpartOf(board, dependent, primary);
        return counterpart ? onParts([counterpart]) : isMandatory ? [{ kind: 'impossible' }] : [];
      }
      const instances = (primary.kind === 'clone' && board.rankings.get(primary)) || instancesOf(primary);
      if (!isMandatory) return onParts(instances);
      const hosts = instances.filter((instance) => !isBlocked(instance) && hasRole(board, primary, instance, link));
      return [
        { kind: 'among', nodes: hosts.map((instance) => board.nodeOf(instance)).filter((node) => node !== null) },
      ];
    }
  }
}

const instancesOf = (resource: Clone | Bundle): readonly Resource[] =>
  resource.kind === 'clone' ? resource.children : resource.replicas.map(({ container }) => container);

/**
 * Whether an instance has the colocation's primary role. Only bundles are checked here, by the primitive in each
 * container.
 */
function hasRole(board: Board, primary: Clone | Bundle, instance: Resource, { primaryRole }: Link): boolean {
  if (primary.kind === 'clone' || primaryRole !== Role.Promoted) return true;
  const inside = primary.replicas.find(({ container }) => container === instance)?.instance;
  return !!inside && board.roleOf(inside) === Role.Promoted;
}

function isInterleaved({ dependent }: Link, primary: Clone | Bundle): boolean {
  if (primary.kind === 'bundle') return dependent.kind === 'clone' || dependent.kind === 'bundle';
  if (dependent.kind === 'bundle') return false;
  return dependent.kind === 'clone' && dependent.interleave && dependent.cloneNodeMax === primary.cloneNodeMax;
}

/** The primary's instance on the dependent's node or, if the dependent is unplaced, on its best node that has one. */
function counterpartOf(board: Board, dependent: Resource, primary: Clone | Bundle): Resource | undefined {
  const hosts = new Map<Node | null, Resource>();
  for (const instance of [...instancesOf(primary)].reverse())
    if (!isBlocked(instance)) hosts.set(board.nodeOf(instance), instance);
  const own = board.nodeOf(dependent);
  if (own) return hosts.get(own);
  const sheet = board.sheet(dependent);
  const best = rankNodes(board, sheet, null).find((node) => hosts.has(node));
  return best && hosts.get(best);
}

/** Whether the primary has the role that the colocation specifies. */
export const hasPrimaryRole = (board: Board, link: Link, primary: Resource): boolean =>
  link.primaryRole === Role.Unknown || link.primaryRole === board.roleOf(primary);

/** Whether a colocation affects the role of a promotable instance rather than its node. */
export const concernsRole = (link: Link, dependent: Resource): boolean =>
  link.dependentRole >= Role.Unpromoted && cloneOf(dependent)?.promotable === true;

export function applyColocation(board: Board, start: ScoreSheet, link: Link, dependent: Resource): ScoreSheet {
  if (isAboutRoleOfClone(link)) return board.isSettled(link.primary) ? applyRoleColocation(board, start, link) : start;
  const why = linkSource(link);
  let sheet = start;
  for (const requirement of requirementsOf(board, link, dependent)) {
    if (requirement.kind === 'impossible') return sheet.admit(why, () => -INFINITY);
    if (requirement.kind === 'among') {
      sheet = restrictToHosts(sheet, why, new Map(requirement.nodes.map((node) => [node, 0])));
      continue;
    }
    if (!hasPrimaryRole(board, link, requirement.primary)) continue;
    // An unplaced resource has no role yet, so a role-specific colocation applies only if its score is negative.
    const hasRole = link.dependentRole === board.roleOf(dependent);
    if (link.dependentRole !== Role.Unknown && hasRole === link.score < 0) continue;
    const next = colocateWithNode(sheet, link, board.nodeOf(requirement.primary));
    if (Math.abs(link.score) >= INFINITY || board.hasOpenNode(next)) sheet = next;
  }
  return sheet;
}

export const isAboutRoleOfClone = ({ primary, primaryRole }: Link): boolean =>
  primary.kind === 'clone' && primary.promotable && primaryRole !== Role.Unknown;

/** The primary's instances that have the colocation's role, each with its node. */
export function hostsInRole(board: Board, link: Link): [Node, Resource][] {
  return link.primary.children.flatMap((instance): [Node, Resource][] => {
    const host = board.nodeOf(instance);
    return host && hasPrimaryRole(board, link, instance) ? [[host, instance]] : [];
  });
}

/**
 * Applies a colocation with a promotable clone's role. A mandatory dependent inherits the node score of each instance
 * in that role.
 */
function applyRoleColocation(board: Board, start: ScoreSheet, link: Link): ScoreSheet {
  const why = linkSource(link);
  const hosts = hostsInRole(board, link);
  if (link.score < INFINITY)
    return hosts.reduce(
      (sheet, [host]) =>
        sheet.add(why, (node) => (placeOf(node, link) === placeOf(host, link) ? link.score : undefined)),
      start,
    );
  if (link.dependentRole === Role.Promoted && link.primaryRole === Role.Promoted) return start;
  const scoreOf = (instance: Resource, host: Node) =>
    board.isLeftAlone(instance) ? baseScoreOf(host) : board.sheet(primitivesOf(instance)[0] ?? instance).scoreOn(host);
  return restrictToHosts(start, why, new Map(hosts.map(([host, instance]) => [host, scoreOf(instance, host)])));
}

/**
 * Bans every node except `hosts`, whose amounts are added to their scores. A host that was not an allowed node is added
 * as banned.
 */
function restrictToHosts(sheet: ScoreSheet, why: Source, hosts: ReadonlyMap<Node, number>): ScoreSheet {
  return sheet.admit(why, (node) => {
    if (sheet.on(node) !== undefined) return hosts.get(node) ?? -INFINITY;
    return hosts.has(node) ? -INFINITY : undefined;
  });
}

function colocateWithNode(sheet: ScoreSheet, link: Link, host: Node | null): ScoreSheet {
  const why = linkSource(link);
  if (!host) return link.score < 0 ? sheet : sheet.add(why, () => -link.score);
  const place = placeOf(host, link);
  const isNear = (node: Node) => placeOf(node, link) === place;
  if (link.score >= INFINITY) return sheet.ban(why, (node) => !isNear(node));
  return sheet.add(why, (node) => (isNear(node) ? link.score : undefined));
}
