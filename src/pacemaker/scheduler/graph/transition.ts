/** The transition graph: what the scheduler hands to the controller, and what `crm_simulate -G` writes. */

/** An agent's operation, a point in the graph that runs nothing, or a task of the cluster itself. */
export type GraphActionKind = 'rsc_op' | 'pseudo_event' | 'crm_event';

export interface GraphPrimitive {
  /** The name that the executor and the history know the resource by. */
  readonly id: string;
  /** The other name of a clone instance, with or without its number. */
  readonly longId: string | null;
  readonly class: string;
  readonly provider: string | null;
  readonly type: string;
}

export interface GraphAction {
  readonly id: number;
  readonly kind: GraphActionKind;
  readonly operation: string;
  readonly operationKey: string;
  readonly node: string | null;
  readonly nodeUuid: string | null;
  readonly primitive: GraphPrimitive | null;
  /** What the agent is given: its parameters, and `CRM_meta_…`. */
  readonly attributes: Readonly<Record<string, string>>;
  /** Further attributes of the XML element: `internal_operation_key`, `router_node`, `mode`. */
  readonly extra: Readonly<Record<string, string>>;
  /** Ids of the nodes that are expected to leave because of this action. */
  readonly downed: readonly string[] | null;
  /** Ids of the remote nodes whose maintenance mode changes, with the new mode. */
  readonly maintenance?: readonly (readonly [node: string, on: boolean])[];
}

/** Actions that begin once all inputs have succeeded. */
export interface Synapse {
  readonly id: number;
  readonly priority: number | null;
  readonly actions: readonly GraphAction[];
  readonly inputs: readonly GraphAction[];
}

export interface Transition {
  /** Of the `transition_graph` element: `batch-limit`, `cluster-delay` and so on. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly synapses: readonly Synapse[];
}
