/** Applies a colocation to its primary: adds the weighted node scores of the dependents that will follow it. */

import type { Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes } from '../model/tree';
import type { Board } from './board';
import type { Link } from './links';
import type { Amounts, ScoreSheet } from './score-sheet';
import { type Source, source } from './terms';

/** A colocated resource's node preferences, with the weight that they carry for the resource being placed. */
export interface Preference {
  readonly of: Resource;
  /** The colocation score as a fraction of INFINITY, from -1 to 1. */
  readonly weight: number;
  readonly link: Link;
  /** The preferences that this resource receives from its own colocations. They are dropped if this one is dropped. */
  readonly onward: readonly Preference[];
  /** The exception in `onward`: the dependents of a group's last member count even if the group is dropped. */
  readonly lasting?: readonly Preference[];
}

/**
 * Whether a colocation's dependent influences the placement of `primary`, which is its primary or an instance of that.
 */
export function hasInfluence(link: Link, primary: Resource = link.primary): boolean {
  const { dependent } = link;
  const homes = activeNodes(primary).length;
  // A bundle's connection must not cause a healthy running container to move.
  const isConnection = dependent.kind === 'primitive' && dependent.remoteNode && dependent.top.kind === 'bundle';
  if (isConnection && homes === 1 && !(primary.kind === 'primitive' && primary.status.failed)) return false;
  return link.influence || homes === 0;
}

/** Whether preferences are collected from a resource's dependents or from its primaries. */
export type Direction = 'dependents' | 'primaries';

/**
 * Collects a colocation partner's preferences, and recursively those of its own partners in the given direction. `path`
 * holds the resources being visited, so that colocation loops terminate.
 */
export function partnerPreferences(
  board: Board,
  partner: Resource,
  link: Link,
  direction: Direction,
  path: Set<Resource>,
  factor = 1,
): Preference[] {
  if (path.has(partner)) return [];
  const weight = (factor * link.score) / INFINITY;
  path.add(partner);
  const [ofFirst = [], ofWhole = []] = linkOwnersOf(partner, direction).map((owner) =>
    collectPreferences(board, owner, direction, path, board.rules.chainsWeights ? weight : Math.sign(weight)),
  );
  path.delete(partner);
  const onward = [...ofFirst, ...ofWhole];
  const lasting = direction === 'dependents' && !board.rules.membersBindGroup ? ofWhole : [];
  // A group's location constraints are on its first member only, but they bind every member.
  const group = board.rules.membersBindGroup && !link.implied && partner.parent?.kind === 'group' && partner.parent;
  if (group && partner !== group.children[0]) onward.unshift({ of: group, weight, link, onward: [] });
  return [{ of: (partner.kind === 'group' && partner.children[0]) || partner, weight, link, onward, lasting }];
}

/**
 * The resources whose colocations are followed for a partner. A group's last member is also reached through the member
 * chain, so its dependents count twice.
 */
function linkOwnersOf(resource: Resource, direction: Direction): readonly Resource[] {
  const [first, last] = [resource.children[0], resource.children.at(-1)];
  if (resource.kind !== 'group' || !first || !last) return [resource];
  return [first, direction === 'dependents' ? last : resource];
}

/** Collects the preferences of all of a resource's colocation partners in one direction. */
export function collectPreferences(
  board: Board,
  resource: Resource,
  direction: Direction,
  path = new Set<Resource>(),
  factor = 1,
): Preference[] {
  const preferences: Preference[] = [];
  for (const link of board.links[direction].of(resource))
    if (direction === 'primaries')
      preferences.push(...partnerPreferences(board, link.primary, link, direction, path, factor));
    else if (hasInfluence(link))
      preferences.push(...partnerPreferences(board, link.dependent, link, direction, path, factor));
  return preferences;
}

/**
 * Multiplies a score by a weight, rounding halves away from zero. A result of zero becomes 1 or -1, with the weight's
 * sign.
 */
function weighted(score: number, weight: number): number {
  const product = Math.fround(Math.fround(weight) * score);
  return Math.sign(product) * Math.round(Math.abs(product)) || Math.sign(weight);
}

/**
 * For each node, the partner's best score among the usable nodes that share its value of the colocation's node
 * attribute.
 */
function bestNearby(board: Board, { of, link }: Preference): (node: Node) => number {
  const sheet = board.sheet(of);
  const scoreOn = (node: Node) => (board.isUsable(node) ? sheet.scoreOn(node) : -INFINITY);
  if (link.nodeAttribute === '#uname' && board.cluster.nodes.every(({ kind }) => kind === 'cluster')) return scoreOn;
  const best = new Map<string | undefined, number>();
  for (const node of board.cluster.nodes) {
    if (sheet.scoreOn(node) === -INFINITY) continue;
    const place = placeOf(node, link);
    best.set(place, Math.max(best.get(place) ?? -INFINITY, scoreOn(node)));
  }
  return (node) => best.get(placeOf(node, link)) ?? -INFINITY;
}

/** A node's value of the colocation's `node-attribute`. Nodes with equal values count as the same location. */
export const placeOf = (node: Node, link: Link): string | undefined =>
  node.attributes.get(link.nodeAttribute)?.toLowerCase();

/** Limits on how far colocated resources' preferences can restrict a resource. */
export interface PreferenceLimits {
  /** Which preferences are dropped if they would leave no usable node: any, or only indirect ones. */
  readonly drops: 'any' | 'onward';
  /** If set, no preference can exclude a node. A score that would turn negative is set to 1 instead. */
  readonly keepsNodes?: boolean;
}

/** Whether a node gains nothing from an anti-colocated resource's negative score there. */
function isIgnored(board: Board, { of, weight, link }: Preference, score: number): boolean {
  if (weight >= 0 || score >= 0) return false;
  if (!board.rules.yieldsToAntiColocated || link.primary.stickiness >= -score) return true;
  const sheet = board.sheet(of);
  return sheet.candidates.filter((node) => sheet.scoreOn(node) >= 0).length !== 1;
}

export function withPreferences(
  board: Board,
  start: ScoreSheet,
  preferences: readonly Preference[],
  { drops, keepsNodes }: PreferenceLimits,
): ScoreSheet {
  if (preferences.length === 0) return start;
  const grant = (before: ScoreSheet, preference: Preference, mayDrop: boolean, isSpared: Amounts): ScoreSheet => {
    const wanted = bestNearby(board, preference);
    const own = before.add(preferenceSource(preference), (node, score) => {
      const theirs = wanted(node);
      if (theirs === 0 || isIgnored(board, preference, theirs) || isSpared(node, score)) return undefined;
      const amount = weighted(theirs, preference.weight);
      return keepsNodes && score === 0 && amount < 0 ? undefined : amount;
    });
    const grantNext = (sheet: ScoreSheet, next: Preference) => grant(sheet, next, true, isSpared);
    if (mayDrop && !board.hasOpenNode(own)) return preference.lasting?.reduce(grantNext, before) ?? before;
    return preference.onward.reduce(grantNext, own);
  };
  return preferences.reduce((before, preference) => {
    const spared: Amounts = (node, score) => (keepsNodes && score < 0 && before.scoreOn(node) >= 0 ? 1 : undefined);
    const sheet = grant(before, preference, drops === 'any', spared);
    return keepsNodes ? sheet.set(preferenceSource(preference), spared) : sheet;
  }, start);
}

const preferenceSource = ({ link, of }: Preference): Source => source('wishes', link.source || null, of.baseId);
