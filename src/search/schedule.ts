import type { StressFault } from '../analysis/stress/scenarios';
import type { Millis } from '../world/time';
import type { Chance } from './chance';

/** One thing that goes wrong. Nodes are named by their machines. */
export type SearchFault =
  | Extract<StressFault, { kind: 'power-off' | 'freeze' | 'isolate' | 'split' | 'kill' | 'storage-path' }>
  | { readonly kind: 'reset' | 'reboot' | 'corosync' | 'quorum-device' | 'fence-outage'; readonly machine: string }
  | { readonly kind: 'quorum-device-reset'; readonly machine: string }
  /** A node briefly loses a network over which it doesn't talk to its peers. */
  | { readonly kind: 'network-outage'; readonly machine: string; readonly network: string }
  /** A node loses its peers on one of several networks, or its quorum device on all. */
  | { readonly kind: 'link'; readonly machine: string; readonly peers: readonly string[]; readonly network?: string };

export type Action = SearchFault | { readonly kind: 'repair'; readonly of: SearchFault };

export interface Step {
  /** Since the first fault. */
  readonly atMs: Millis;
  readonly action: Action;
}

/** Everything that decides one run of a cluster. */
export interface Schedule {
  /** Absent if the world is left as it is. */
  readonly chance?: Chance;
  readonly steps: readonly Step[];
}

/** The schedules that differ only in the moment of their second action. */
export interface Pair {
  readonly chance?: Chance;
  readonly first: SearchFault;
  readonly second?: Action;
}

/** Identifies a pair's faults, whatever its luck. */
export const pairKey = ({ first, second }: Pair): string => JSON.stringify([first, second]);

const BRIEF_MS = 10_000;

/** These are repaired after a while. They matter only to a cluster that is busy, so they are never a first fault. */
export const isBrief = ({ kind }: Action): boolean => kind === 'fence-outage' || kind === 'network-outage';

export function scheduleOf({ chance, first, second }: Pair, atMs: Millis = 0): Schedule {
  const steps: Step[] = [{ atMs: 0, action: first }];
  if (second) steps.push({ atMs, action: second });
  if (second && second.kind !== 'repair' && isBrief(second))
    steps.push({ atMs: atMs + BRIEF_MS, action: { kind: 'repair', of: second } });
  return { ...(chance && { chance }), steps };
}
