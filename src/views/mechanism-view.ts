import type { FencingAction } from '../world/fencing';
import type { FocusView } from './focus-view';
import type { PlacementView } from './placement/placement-view';
import type { Timer } from './timer-view';
import type { VotingView } from './voting-view';

export type Operation = 'start' | 'stop' | 'promote' | 'demote';

/** Timers that only have to run out. A name says enough about them. */
export const DELAYS = [
  'transition-delay',
  'start-delay',
  'remote',
  'drbd',
  'qnetd',
  'grace',
  'kdump',
  'restart',
  'iscsi-ping',
  'iscsi',
  'vrrp',
  'lease',
  'recheck',
] as const;
export type Delay = (typeof DELAYS)[number];

export type WaitKind =
  | 'token'
  | 'consensus'
  | 'qdevice'
  | 'last-man'
  | 'election'
  | 'watchdog'
  | 'fence-delay'
  | 'fence-agent'
  | 'self-fence'
  | 'monitor'
  | 'monitoring'
  | 'dampen'
  | 'action'
  | Delay
  | Operation;

/** What one machine is waiting for. For an agent or a quorum device, the timer is the most that it will wait. */
export interface WaitView extends Timer {
  readonly kind: WaitKind;
  readonly machine: string;
  /** The machine to be fenced, or the resource, operation, attribute or unit. */
  readonly subject?: string;
}

/** A wait whose machine and end are those of a pending event. */
export type Wait = Omit<WaitView, 'machine' | 'until'>;

/** A totem ring, as its members know it. */
export interface RingView {
  /** In the order in which they pass the token. */
  readonly members: readonly string[];
  /** The hop on which the token was lost; null while it circulates. */
  readonly lostAt: { readonly from: string; readonly to: string } | null;
}

/** An attempt to fence a node, until the cluster is whole again. */
export interface ShotView {
  readonly by: string;
  readonly target: string;
  readonly action: FencingAction;
  /** What the cluster believes. `abandoned`: the machine that was fencing went down before it had a result. */
  readonly state: 'pending' | 'done' | 'failed' | 'abandoned';
  /** A resource id, the ids of a level that has succeeded, or `watchdog`; null if it is unknown or withheld. */
  readonly device: string | null;
  /** The machine whose power the agent cut; null if there is none, or if that is withheld. */
  readonly hit: string | null;
  /** stonith-max-attempts, once the failures have reached it. They can exceed it, since each new transition tries once more. */
  readonly reachedLimit?: number;
  /** It is pending, and the attempt before it has failed. */
  readonly isRetry?: true;
}

/** A resource action that a DC has planned and that has not finished. */
export interface StepView {
  readonly operation: Operation;
  readonly resource: string;
  readonly machine: string;
  /** Its place in the transition's order, from 1. Steps with the same number can run together. */
  readonly order: number;
  readonly isRunning: boolean;
}

/** What a resource's monitor would report if it ran now: a failure, or a new value of a node attribute. */
export interface UnnoticedView {
  readonly kind: 'failure' | 'attribute';
  readonly machine: string;
  /** A primitive. */
  readonly resource: string;
}

/** The cluster's moving parts, which explain why it waits. */
export interface MechanismView {
  readonly rings: readonly RingView[];
  readonly waits: readonly WaitView[];
  readonly shots: readonly ShotView[];
  readonly steps: readonly StepView[];
  readonly unnoticed: readonly UnnoticedView[];
  /** Absent if the attempt withholds faults. */
  readonly voting?: VotingView;
  /** Only in the frames of a figure about one mechanism. */
  readonly focus?: FocusView;
  /** Only in a figure or a lab about the scheduler's reasons. */
  readonly placement?: PlacementView;
}

export const NO_MECHANISM: MechanismView = { rings: [], waits: [], shots: [], steps: [], unnoticed: [] };
