/** The names of the actions that the scheduler can plan. */

/** An action that changes a resource's role. For a group, clone or bundle, it is the pseudo-action that begins a phase. */
export type Phase = 'start' | 'stop' | 'promote' | 'demote';

/** The pseudo-action that ends a phase of a group, clone or bundle. */
export type PhaseEnd = 'running' | 'stopped' | 'promoted' | 'demoted';

/** An operation of the executor. A probe is `probe` here, although its operation key says `monitor`. */
type OperationTask = Phase | 'probe' | 'monitor' | 'migrate_to' | 'migrate_from' | 'reload-agent' | 'delete';

export type NotificationTask = `${'' | 'confirmed-'}${'pre' | 'post'}_notify_${Phase | PhaseEnd | 'stonith'}`;

/** An action of the controller or the fencer. One that has no resource includes its node's name, to be unique. */
type ClusterTask =
  'clear_failcount' | 'lrm_delete' | 'maintenance_nodes' | `${'stonith' | 'do_shutdown' | 'probe_again'}-${string}`;

/** A pseudo-action that waits for the stops on a node, or for enough members of a set or clone. */
type BarrierTask = `load_stopped_${string}` | `${'one-or-more' | 'clone-one-or-more'}:${string}`;

export type Task = OperationTask | PhaseEnd | NotificationTask | ClusterTask | BarrierTask;

/**
 * Accepts an action name from the CIB as a task. Users can give a recurring operation any name, and the plan passes
 * unknown names through unchanged. `Task` omits them so that the compiler can reject a misspelled task in the code.
 */
export const configuredTask = (name: string): Task => name as Task;
