import type { Cause } from '../diagnosis';
import type { Translated } from '../format/schema';

/** What went wrong in a scenario. Nodes are named by their machines. */
export type Symptom =
  /** It is out before any fault. */
  | { readonly kind: 'not-running'; readonly service: string }
  | { readonly kind: 'not-recovered'; readonly service: string }
  /** It runs on `machine`, but a client gets no answer. */
  | {
      readonly kind: 'unreachable';
      readonly service: string;
      readonly machine: string;
      readonly address: string;
      readonly port: number | null;
    }
  | { readonly kind: 'cannot-start' | 'cannot-stop'; readonly resource: string; readonly machine: string }
  /** The cluster has lost the node and has not fenced it. */
  | { readonly kind: 'not-fenced'; readonly machine: string }
  /** Fencing `target` cut the power of `machine`. */
  | { readonly kind: 'wrong-machine-fenced'; readonly target: string; readonly machine: string }
  /** The sides of a split fence each other at almost the same moment. */
  | { readonly kind: 'fence-race'; readonly machines: readonly string[] }
  /** A fenced side boots and fences the other. */
  | { readonly kind: 'fence-loop'; readonly machines: readonly string[] }
  /** `what` is a resource, a disk or a ticket. */
  | { readonly kind: 'active-twice'; readonly what: string; readonly machines: readonly string[] }
  /** Files that were written and synced are missing. */
  | { readonly kind: 'lost-writes'; readonly service: string; readonly lost: number; readonly written: number }
  /** The fork used up its work budget, so nothing is known. */
  | { readonly kind: 'unfinished' };

/** A cause that lies in the cluster's design. */
export interface Flaw {
  readonly kind:
    | 'no-monitor'
    | 'rare-monitor'
    | 'not-enabled'
    | 'even-split'
    | 'not-colocated'
    | 'simultaneous-fencing'
    | 'no-wait-for-all'
    | 'quorum-ignored'
    | 'different-disks';
  readonly text: Translated;
}

export type Finding = Symptom & { readonly text: Translated; readonly causes: readonly (Cause | Flaw)[] };

/** Something that the cluster depends on and can't replace. Its loss is no fault of the cluster's configuration. */
export type SinglePoint =
  | { readonly kind: 'storage-server'; readonly machine: string }
  | { readonly kind: 'storage-path'; readonly machine: string; readonly server: string };

export type SinglePointOfFailure = SinglePoint & { readonly text: Translated };
