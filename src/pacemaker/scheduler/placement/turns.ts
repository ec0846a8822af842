/** What happens in the turn of each kind of resource. */

import type { Bundle, Clone, Collective, Group, Node, Resource } from '../model/resource';
import { INFINITY } from '../model/score';
import { addAgentScores } from './agent-scores';
import type { Board, Settle } from './board';
import { type PlacePart, spread } from './instances';
import { withHost } from './links';
import { placePrimitive } from './primitives';
import { promote } from './promotion';
import { withParts } from './starting-scores';
import { source } from './terms';
import { wishesAround, withWishes } from './wishes';

export class Turns {
  constructor(private readonly board: Board) {}

  /** A part is placed in the turn of what it belongs to. */
  readonly settle: Settle = (resource) => {
    const { parent } = resource;
    if (parent && !this.board.waiting.has(parent)) this.settle(parent);
    this.#take(resource, null);
  };

  readonly #take: PlacePart = (resource, favourite) => {
    const { board } = this;
    // In a loop of colocations, the resource that came first is still waiting, and the others go ahead without it.
    if (board.waiting.has(resource)) return;
    // A bundle's scores are reported anew whenever another resource asks for it.
    if (board.isSettled(resource) && resource.kind !== 'bundle') return;
    board.waiting.add(resource);
    if (resource.kind === 'primitive') placePrimitive(board, resource, favourite, this.settle);
    else if (resource.kind === 'group') this.#group(resource, favourite);
    else if (resource.kind === 'clone') this.#clone(resource);
    else this.#bundle(resource);
    if (resource.kind !== 'primitive') board.finished.add(resource);
    board.waiting.delete(resource);
  };

  /** The first member acts for the group, and the others follow it. */
  #group(group: Group, favourite: Node | null): void {
    const [leader] = group.children;
    if (!leader) return;
    const { primaries, dependents } = this.board.links;
    // An unmanaged member stays where it is, so the members after it can't rely on it to keep them from a wrong node.
    const stuck = group.children.findIndex(({ unmanaged, status }) => unmanaged && status.activeOn.length > 0);
    for (const member of stuck < 0 ? [] : group.children.slice(stuck + 1))
      for (const link of primaries.of(group)) if (link.score >= INFINITY) primaries.add(member, link);
    for (const link of primaries.of(group)) primaries.add(leader, link);
    primaries.clear(group);
    for (const link of dependents.of(group)) dependents.add(group.children.at(-1) ?? leader, link);
    this.#note(group);
    for (const member of group.children) this.#take(member, favourite);
  }

  #clone(clone: Clone): void {
    const { board } = this;
    if (clone.promotable) addAgentScores(board, clone);
    for (const link of board.links.primaries.of(clone)) this.settle(link.primary);
    const wishes = wishesAround(board, clone, 'dependents');
    board.write(clone, withWishes(board, board.sheet(clone), wishes, { drops: 'any', keepsNodes: true }));
    this.#note(clone);
    spread(board, clone, clone.children, { total: clone.cloneMax, perNode: clone.cloneNodeMax }, this.#take);
    if (clone.promotable) promote(board, clone);
  }

  #bundle(bundle: Bundle): void {
    const { board } = this;
    this.#note(bundle);
    const containers = bundle.replicas.map(({ container }) => container);
    spread(board, bundle, containers, { total: containers.length, perNode: bundle.replicasPerHost }, this.#take);
    const { clone } = bundle;
    for (const { ip, container, connection, instance } of bundle.replicas) {
      if (ip) this.#take(ip, null);
      if (!connection) continue;
      // A remote node can't hold a connection: it goes to the cluster node that holds the remote node's own.
      const hostConnection = board.nodeOf(container)?.connection;
      if (hostConnection) board.links.add(withHost(connection, hostConnection));
      this.#take(connection, null);
      if (!instance) continue;
      const home = (node: Node) => (node === connection.remoteNode ? INFINITY : -INFINITY);
      board.write(instance, board.sheet(instance).set(source('remote'), home));
      this.#take(instance, null);
    }
    if (!clone) return;
    const inside = (node: Node) => (node.connection?.parent === bundle ? 0 : -INFINITY);
    board.write(clone, board.sheet(clone).set(source('remote'), inside));
    this.#take(clone, null);
  }

  #note(turn: Collective): void {
    const sheets = inReportOrder(turn).map((part: Resource) => [part, this.board.sheet(part)] as const);
    this.board.moments.push({ kind: 'scores', turn, sheets });
  }
}

/** A replica's container comes before its address. */
function inReportOrder(turn: Collective): Resource[] {
  if (turn.kind !== 'bundle') return withParts(turn);
  const parts = turn.replicas.flatMap(({ container, ip, connection }) => [container, ip, connection]);
  return [turn, ...[...parts, turn.clone].flatMap((part) => (part ? withParts(part) : []))];
}
