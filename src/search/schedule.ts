import type { FaultOf } from '../analysis/stress/faults';
import type { Millis } from '../world/time';
import type { Chance } from './chance';

/** The kinds of faults that the search combines. */
export const SEARCHED = [
  'power-off',
  'freeze',
  'isolate',
  'split',
  'kill',
  'storage-path',
  'quorum-device',
  'reset',
  'reboot',
  'corosync',
  'fence-outage',
  'link',
  'network-outage',
  'quorum-device-reset',
] as const;

export type SearchFault = FaultOf<(typeof SEARCHED)[number]>;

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
