/** The transition graph: what the scheduler hands to the controller, and what `crm_simulate -G` writes. */

/**
 * The kind of a graph action: a resource operation, a pseudo-action that runs nothing, or a cluster action such as
 * fencing.
 */
export type GraphActionKind = 'rsc_op' | 'pseudo_event' | 'crm_event';

export interface GraphPrimitive {
  /** The resource's id in the executor and the operation history. */
  readonly id: string;
  /** A clone instance's alternative id (`long-id`), usually with its instance number. */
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
  /** The parameters and `CRM_meta_…` variables passed to the agent. */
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
  /** The attributes of the `transition_graph` element, such as `batch-limit` and `cluster-delay`. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly synapses: readonly Synapse[];
}
