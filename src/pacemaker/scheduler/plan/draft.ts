/** A plan while it is being written: it numbers and finds actions, and turns steps into orderings between them. */

import type { Cluster } from '../model/cluster';
import type { Step } from '../model/constraints';
import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { announcedRole, currentRole } from '../model/tree';
import type { Assignment, Placement } from '../placement/placement';
import type { Action, Cause, FencingCause, Implication } from './action';
import { isLeftAlone, obstacleTo } from './obstacles';
import { isPartOf, lastMilestone } from './phases';
import { Fact } from './solver';

/** One end of an ordering: an action, or all of a resource's actions with a task. */
type End = Action | Step;

export interface OrderOptions {
  readonly source?: string;
  /** Actions on different nodes are not ordered. */
  readonly sameNode?: boolean;
}

/** An ordering as it was asked for. Migrations and probes get theirs by analogy with these. */
export interface Declaration {
  readonly sameNode: boolean;
  readonly first: End;
  readonly next: End;
}

/** A move by live migration, which falls back on stop and start if it is `ruledOut`. */
export interface Migration {
  readonly steps: readonly Action[];
  readonly stop: Action;
  readonly start: Action;
  readonly ruledOut: Fact<Cause>;
}

const NONE: readonly Action[] = [];

const NO_OPTIONS: OrderOptions = {};

const slotOf = (resource: Resource | null): number => (resource ? resource.index + 1 : 0);

export class Draft {
  readonly actions: Action[] = [];
  readonly declarations: Declaration[] = [];
  readonly migrations = new Map<Resource, Migration>();
  /** The nodes that have to be fenced, with those that planning adds. */
  readonly unclean = new Map<Node, FencingCause>();
  /** The outermost resources, in the order in which their actions are numbered and listed. */
  readonly resources: readonly Resource[];
  /** At `slotOf(resource)`. */
  readonly #byResource: ({ all: Action[]; byTask: Map<string, Action[]> } | undefined)[];
  readonly #revised = new Map<Primitive, Assignment>();

  constructor(
    readonly cluster: Cluster,
    readonly placement: Placement,
    /** The order in which nodes have their turn where nothing else decides it. */
    readonly inTurn: (nodes: readonly Node[]) => readonly Node[],
  ) {
    this.#byResource = new Array(cluster.all.length + 1).fill(undefined);
    this.resources = cluster.options.placementStrategy === 'default' ? cluster.resources : placement.order;
    // A remote node that has never been seen is in order as soon as it can be connected to.
    for (const node of cluster.nodes)
      if (node.unclean && !(node.unseen && node.connection && placement.of(node.connection).node))
        this.unclean.set(node, node.unclean.kind === 'never-seen' && node.unseen ? { kind: 'unclean' } : node.unclean);
  }

  /** Where a primitive is to be: its placement, unless planning has had to take that back. */
  target(primitive: Primitive): Assignment {
    return this.#revised.get(primitive) ?? this.placement.of(primitive);
  }

  revise(primitive: Primitive, assignment: Assignment): void {
    this.#revised.set(primitive, assignment);
  }

  /** In the order of creation. */
  actionsOf(resource: Resource | null): readonly Action[] {
    return this.#byResource[slotOf(resource)]?.all ?? NONE;
  }

  all(resource: Resource | null, task: string): readonly Action[] {
    return this.#byResource[slotOf(resource)]?.byTask.get(task) ?? NONE;
  }

  /** The latest such action; without `node`, on any. */
  find(resource: Resource | null, task: string, node?: Node | null, intervalMs = 0): Action | undefined {
    const actions = this.all(resource, task);
    for (let at = actions.length - 1; at >= 0; at--) {
      const action = actions[at] as Action;
      if (action.intervalMs === intervalMs && (node === undefined || action.node === node)) return action;
    }
    return undefined;
  }

  /** An agent's operation, created if it is new. With a cause it is required. */
  operation(resource: Primitive, task: string, node: Node | null, cause: Cause | null, intervalMs = 0): Action {
    let action = this.find(resource, task, node, intervalMs);
    if (!action) {
      action = this.#create(resource, task, node, intervalMs);
      action.blocked.cause = obstacleTo(this, resource, task, node);
    }
    const leftAlone = isLeftAlone(this.cluster, resource) && intervalMs === 0 && task !== 'probe';
    if (cause && !leftAlone) action.required.assert(cause);
    return action;
  }

  /** An action that nothing stands in the way of by itself: a milestone, or a task of the cluster. */
  event(resource: Resource | null, task: string, node: Node | null, pseudo: boolean): Action {
    const action = this.find(resource, task, node) ?? this.#create(resource, task, node, 0);
    action.pseudo = pseudo;
    return action;
  }

  /** Orders two actions just as they are. */
  link(
    first: Action,
    next: Action,
    implies: readonly Implication[] = [],
    source: string | null = null,
    sameNode = false,
  ): void {
    if (first !== next) next.inputs.push({ first, next, implies, source, sameNode });
  }

  /** Orders all that two ends stand for. What waits for a collective resource waits until that has finished. */
  order(first: End, next: End, implies: readonly Implication[] = [], options = NO_OPTIONS): void {
    // Only the orderings of a stop, or towards a migration, have analogies.
    if (first.task === 'stop' || this.migrations.size > 0)
      this.declarations.push({ first, next, sameNode: options.sameNode === true });
    const nexts = this.resolve(next);
    if (nexts.length === 0 && options.source === undefined) return;
    const found = this.resolve(first);
    for (const each of found.length > 0 ? found : this.#standIn(first as Step)) {
      // What runs on a guest is ordered with the guest's machine through the connection; more could only make a loop.
      if (next.resource && each.node?.connection?.container === next.resource) continue;
      const { resource } = each;
      const isOutside =
        resource && resource.kind !== 'primitive' && next.resource && !isPartOf(next.resource, resource);
      const before = isOutside ? lastMilestone(this, each) : each;
      for (const after of nexts)
        if (!options.sameNode || !before.node || !after.node || before.node === after.node)
          this.link(before, after, implies, options.source, options.sameNode);
    }
  }

  resolve(end: End): readonly Action[] {
    return 'id' in end ? [end] : this.all(end.resource, end.task);
  }

  /** What is not planned cannot be waited for, unless its result is there already. */
  #standIn({ resource, task }: Step): readonly Action[] {
    const role = resource.kind === 'primitive' ? announcedRole(resource) : currentRole(resource);
    if ((task === 'stop' && role <= Role.Stopped) || (task === 'demote' && role === Role.Unpromoted)) return NONE;
    const action = this.#create(resource, task, null, 0);
    action.blocked.assert({ kind: 'not-planned' });
    return [action];
  }

  #create(resource: Resource | null, task: string, node: Node | null, intervalMs: number): Action {
    const action: Action = {
      id: this.actions.length + 1,
      task,
      intervalMs,
      resource,
      node,
      operation: null,
      pseudo: false,
      meta: null,
      required: new Fact(),
      blocked: new Fact(),
      shown: new Fact(),
      inputs: [],
    };
    this.actions.push(action);
    let own = this.#byResource[slotOf(resource)];
    if (!own) {
      own = { all: [], byTask: new Map() };
      this.#byResource[slotOf(resource)] = own;
    }
    own.all.push(action);
    const same = own.byTask.get(task);
    if (same) same.push(action);
    else own.byTask.set(task, [action]);
    return action;
  }
}

export const step = (resource: Resource, task: string): Step => ({ resource, task });
