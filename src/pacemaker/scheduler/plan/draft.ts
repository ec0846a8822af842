/** A plan under construction. It creates, numbers and finds actions, and adds the orderings between them. */

import type { Cluster } from '../model/cluster';
import type { Step } from '../model/constraints';
import { isFencingRevocable } from '../model/fencing';
import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import type { Task } from '../model/task';
import { currentRole, reportedRole } from '../model/tree';
import type { Assignment, Placement } from '../placement/placement';
import type { Action, Cause, FencingCause, Implication } from './action';
import { isLeftAlone, obstacleTo } from './obstacles';
import { isPartOf, lastMilestone } from './phases';
import { Fact } from './solver';

/** One end of an ordering: an action, or all of a resource's actions with a task. */
type End = Action | Step;

export interface OrderOptions {
  readonly source?: string;
  /** If set, the ordering applies only to actions on the same node. */
  readonly sameNode?: boolean;
}

/** An ordering as it was requested. The orderings of migrations and probes are derived from these. */
export interface Declaration {
  readonly sameNode: boolean;
  readonly first: End;
  readonly next: End;
}

/** A live migration. It falls back to a stop and a start if `ruledOut` holds. */
export interface Migration {
  readonly steps: readonly Action[];
  readonly stop: Action;
  readonly start: Action;
  readonly ruledOut: Fact<Cause>;
}

const NONE: readonly Action[] = [];

const NO_OPTIONS: OrderOptions = {};

const slotOf = (resource: Resource | null): number => (resource ? resource.index + 1 : 0);

type Slots = (Action[] | undefined)[];

function addTo(slots: Slots, action: Action): void {
  const slot = slotOf(action.resource);
  const actions = slots[slot];
  if (actions) actions.push(action);
  else slots[slot] = [action];
}

export class Draft {
  readonly actions: Action[] = [];
  readonly declarations: Declaration[] = [];
  readonly migrations = new Map<Resource, Migration>();
  /** The nodes that must be fenced, including those found during planning. */
  readonly unclean = new Map<Node, FencingCause>();
  /** The resources for whose stop a fencing stands in. */
  readonly stoppedByFencing: { resource: Primitive; stop: Action; fencing: Action }[] = [];
  /** The top-level resources, in the order in which their actions are numbered and listed. */
  readonly resources: readonly Resource[];
  /** Each resource's actions, indexed by `slotOf(resource)`. */
  readonly #byResource: Slots;
  /** The same for each task. One table for all resources stays in the processor's cache, and one for each doesn't. */
  readonly #byTask = new Map<Task, Slots>();
  readonly #revised = new Map<Primitive, Assignment>();

  constructor(
    readonly cluster: Cluster,
    readonly placement: Placement,
    /** Sorts nodes into their default processing order. */
    readonly inTurn: (nodes: readonly Node[]) => readonly Node[],
  ) {
    this.#byResource = new Array(cluster.all.length + 1);
    this.resources = cluster.options.placementStrategy === 'default' ? cluster.resources : placement.order;
    for (const node of cluster.nodes)
      if (node.unclean && !(isFencingRevocable(node) && node.connection && placement.of(node.connection).node))
        this.unclean.set(node, node.unclean.kind === 'never-seen' && node.unseen ? { kind: 'unclean' } : node.unclean);
  }

  /** A primitive's assignment, including any revision made during planning. */
  target(primitive: Primitive): Assignment {
    return this.#revised.get(primitive) ?? this.placement.of(primitive);
  }

  revise(primitive: Primitive, assignment: Assignment): void {
    this.#revised.set(primitive, assignment);
  }

  /** A resource's actions in creation order. */
  actionsOf(resource: Resource | null): readonly Action[] {
    return this.#byResource[slotOf(resource)] ?? NONE;
  }

  all(resource: Resource | null, task: Task): readonly Action[] {
    return this.#byTask.get(task)?.[slotOf(resource)] ?? NONE;
  }

  /** The most recently created matching action. If `node` is omitted, any node matches. */
  find(resource: Resource | null, task: Task, node?: Node | null, intervalMs = 0): Action | undefined {
    const actions = this.all(resource, task);
    for (let at = actions.length - 1; at >= 0; at--) {
      const action = actions[at] as Action;
      if (action.intervalMs === intervalMs && (node === undefined || action.node === node)) return action;
    }
    return undefined;
  }

  /** Finds or creates a resource operation. Passing a cause marks it as required. */
  operation(resource: Primitive, task: Task, node: Node | null, cause: Cause | null, intervalMs = 0): Action {
    let action = this.find(resource, task, node, intervalMs);
    if (!action) {
      action = this.#create(resource, task, node, intervalMs);
      action.blocked.cause = obstacleTo(this, resource, task, node);
    }
    const leftAlone = isLeftAlone(this.cluster, resource) && intervalMs === 0 && task !== 'probe';
    if (cause && !leftAlone) action.required.assert(cause);
    return action;
  }

  /** Finds or creates a pseudo-action or cluster action. Unlike an operation, it is not checked for obstacles. */
  event(resource: Resource | null, task: Task, node: Node | null, pseudo: boolean): Action {
    const action = this.find(resource, task, node) ?? this.#create(resource, task, node, 0);
    action.pseudo = pseudo;
    return action;
  }

  /** Adds an ordering between exactly these two actions. */
  link(
    first: Action,
    next: Action,
    implies: readonly Implication[] = [],
    source: string | null = null,
    sameNode = false,
  ): void {
    if (first !== next) next.inputs.push({ first, next, implies, source, sameNode });
  }

  /**
   * Orders every action that `first` resolves to before every action of `next`. An outside action waits for the end of
   * a collective's phase.
   */
  order(first: End, next: End, implies: readonly Implication[] = [], options = NO_OPTIONS): void {
    // Two later passes derive further orderings from `declarations`: the one for probes reads those whose first action
    // is a stop, and the one for migrations reads all. An ordering that neither will read is still linked below.
    if (first.task === 'stop' || this.migrations.size > 0)
      this.declarations.push({ first, next, sameNode: options.sameNode === true });
    const nexts = this.resolve(next);
    if (nexts.length === 0 && options.source === undefined) return;
    const found = this.resolve(first);
    for (const each of found.length > 0 ? found : this.#standIn(first as Step)) {
      // Actions on a guest are already ordered with its container through the connection. Another ordering could create
      // a loop.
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

  /**
   * Creates a blocked placeholder for an unplanned action, unless the resource is already in the state that it would
   * produce.
   */
  #standIn({ resource, task }: Step): readonly Action[] {
    const role = resource.kind === 'primitive' ? reportedRole(resource) : currentRole(resource);
    if ((task === 'stop' && role <= Role.Stopped) || (task === 'demote' && role === Role.Unpromoted)) return NONE;
    const action = this.#create(resource, task, null, 0);
    action.blocked.assert({ kind: 'not-planned' });
    return [action];
  }

  #create(resource: Resource | null, task: Task, node: Node | null, intervalMs: number): Action {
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
    addTo(this.#byResource, action);

    let ofTask = this.#byTask.get(task);
    if (!ofTask) {
      ofTask = new Array(this.#byResource.length);
      this.#byTask.set(task, ofTask);
    }
    addTo(ofTask, action);
    return action;
  }
}

export const step = (resource: Resource, task: Task): Step => ({ resource, task });
