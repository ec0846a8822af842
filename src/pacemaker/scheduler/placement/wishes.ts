/** Colocation, from the dependent to the primary: what a resource gains from the scores of those that will follow it. */

import type { Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { activeNodes } from '../model/tree';
import type { Board } from './board';
import type { Link } from './links';
import type { Amounts, ScoreSheet } from './score-sheet';
import { type Source, source } from './terms';

/** The scores of one resource, and how much they count for another. */
export interface Wish {
  readonly of: Resource;
  /** From -1 to 1. */
  readonly weight: number;
  readonly link: Link;
  /** The wishes that reach it in turn. They stand and fall with this one. */
  readonly onward: readonly Wish[];
}

/** Whether a dependent has a say in where `primary` (the link's primary, or an instance of it) goes. */
export function hasInfluence(link: Link, primary: Resource = link.primary): boolean {
  const { dependent } = link;
  const homes = activeNodes(primary).length;
  // A bundle's connection doesn't move a container that runs well.
  const isConnection = dependent.kind === 'primitive' && dependent.remoteNode && dependent.top.kind === 'bundle';
  if (isConnection && homes === 1 && !(primary.kind === 'primitive' && primary.status.failed)) return false;
  return link.influence || homes === 0;
}

/** Which way wishes are gathered: from the resources that depend on one, or from those that it depends on. */
export type Direction = 'dependents' | 'primaries';

/**
 * The wish of a link's partner, with those of the partner's partners in the given direction, and so on. `path` has the
 * resources that the wish is on its way to: a loop ends where it meets one of them.
 */
export function wishOf(
  board: Board,
  partner: Resource,
  link: Link,
  direction: Direction,
  path: Set<Resource>,
  sign = 1,
): Wish[] {
  if (path.has(partner)) return [];
  const weight = (sign * link.score) / INFINITY;
  path.add(partner);
  const onward: Wish[] = [];
  for (const voice of voicesOf(partner, direction))
    onward.push(...wishesAround(board, voice, direction, path, Math.sign(weight)));
  path.delete(partner);
  return [{ of: (partner.kind === 'group' && partner.children[0]) || partner, weight, link, onward }];
}

/** Whose links are followed. A group's last member is reached along the chain of members too, so its dependents count twice. */
function voicesOf(resource: Resource, direction: Direction): readonly Resource[] {
  const [first, last] = [resource.children[0], resource.children.at(-1)];
  if (resource.kind !== 'group' || !first || !last) return [resource];
  return [first, direction === 'dependents' ? last : resource];
}

/** The wishes of all partners of a resource in one direction. */
export function wishesAround(
  board: Board,
  resource: Resource,
  direction: Direction,
  path = new Set<Resource>(),
  sign = 1,
): Wish[] {
  const wishes: Wish[] = [];
  for (const link of board.links[direction].of(resource))
    if (direction === 'primaries') wishes.push(...wishOf(board, link.primary, link, direction, path, sign));
    else if (hasInfluence(link)) wishes.push(...wishOf(board, link.dependent, link, direction, path, sign));
  return wishes;
}

/** Rounds halves away from zero. What would round to nothing counts as one point, with the sign of the weight. */
function weighted(score: number, weight: number): number {
  const product = Math.fround(Math.fround(weight) * score);
  return Math.sign(product) * Math.round(Math.abs(product)) || Math.sign(weight);
}

/** For each node, the best that a wish's resource could do on the usable nodes that count as the same place. */
function bestNearby(board: Board, { of, link }: Wish): (node: Node) => number {
  const sheet = board.sheet(of);
  const scoreOn = (node: Node) => (board.isUsable(node) ? sheet.scoreOn(node) : -INFINITY);
  if (link.nodeAttribute === '#uname' && board.cluster.nodes.every(({ kind }) => kind === 'cluster')) return scoreOn;
  const best = new Map<string | undefined, number>();
  for (const node of board.cluster.nodes) {
    const place = placeOf(node, link);
    best.set(place, Math.max(best.get(place) ?? -INFINITY, scoreOn(node)));
  }
  return (node) => best.get(placeOf(node, link)) ?? -INFINITY;
}

/** Nodes count as the same place if they agree in the link's `node-attribute`. */
export const placeOf = (node: Node, link: Link): string | undefined =>
  node.attributes.get(link.nodeAttribute)?.toLowerCase();

/** How far a resource gives way to wishes. */
export interface Regard {
  /** A wish that would leave no node is dropped: any, or only one that is passed on by another resource. */
  readonly drops: 'any' | 'onward';
  /** No wish rules a node out: one that would leaves a positive score at 1. */
  readonly keepsNodes?: boolean;
}

export function withWishes(
  board: Board,
  start: ScoreSheet,
  wishes: readonly Wish[],
  { drops, keepsNodes }: Regard,
): ScoreSheet {
  if (wishes.length === 0) return start;
  const grant = (before: ScoreSheet, wish: Wish, mayDrop: boolean, isSpared: Amounts): ScoreSheet => {
    const wanted = bestNearby(board, wish);
    const own = before.add(wishSource(wish), (node, score) => {
      const theirs = wanted(node);
      // That a rival can't run somewhere is no reason to go there.
      if (theirs === 0 || (wish.weight < 0 && theirs < 0) || isSpared(node, score)) return undefined;
      const amount = weighted(theirs, wish.weight);
      return keepsNodes && score === 0 && amount < 0 ? undefined : amount;
    });
    if (mayDrop && !board.hasOpenNode(own)) return before;
    return wish.onward.reduce((sheet, next) => grant(sheet, next, true, isSpared), own);
  };
  return wishes.reduce((before, wish) => {
    const spared: Amounts = (node, score) => (keepsNodes && score < 0 && before.scoreOn(node) >= 0 ? 1 : undefined);
    const sheet = grant(before, wish, drops === 'any', spared);
    return keepsNodes ? sheet.set(wishSource(wish), spared) : sheet;
  }, start);
}

const wishSource = ({ link, of }: Wish): Source => source('wishes', link.source || null, of.baseId);
