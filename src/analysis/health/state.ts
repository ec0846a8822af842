import type { Translated } from '../../text/translated';
import type { Danger } from '../../world/danger';

/** How a requirement can be missed, the most telling first. `withheld` stands for those that a lab keeps secret. */
export const ISSUE_KINDS = [
  'cluster-stopped',
  'fencing',
  'unclean',
  'no-quorum',
  'silent',
  'failed',
  'offline',
  'partitioned',
  'hung',
  'unhealthy',
  'read-only',
  'maintenance-mode',
  'maintenance',
  'standby',
  'barred',
  'unmanaged',
  'disabled',
  'stopped',
  'unpromoted',
  'failure',
  'banned',
  'address-conflict',
  'unanswered',
  'error-page',
  'not-replicating',
  'no-qdevice',
  'link-down',
  'path-down',
  'initiator-shared',
  'no-takeover',
  'fencing-off',
  'unfenceable',
  'fence-gap',
  'fence-path',
  'fencing-failure',
  'withheld',
] as const;

export interface Issue {
  readonly kind: (typeof ISSUE_KINDS)[number];
  /** The resource, address, volume or mount point concerned. */
  readonly subject?: string;
  readonly node?: string;
}

/** Something that must be so in a healthy cluster, and the issue if it isn't. */
export type Requirement = readonly [isMet: boolean, otherwise: Issue];

export interface Violation extends Pick<Danger, 'what' | 'machines'> {
  readonly kind: Danger['kind'] | 'diverged';
  /** Parts that can't hear each other act independently. An administrator's own second start or mount is not that. */
  readonly isSplitBrain: boolean;
}

export interface Health {
  /**
   * `unsafe`: data is lost or at risk. `checking` and `unknown`: nothing is known to be wrong, but not all was checked.
   * `withheld`: an exam gives no verdict.
   */
  readonly state:
    | 'no-cluster'
    | 'split-brain'
    | 'unsafe'
    | 'down'
    | 'degraded'
    | 'checking'
    | 'unknown'
    | 'healthy'
    | 'withheld';
  readonly violations: readonly Violation[];
  /** The ids of the services that are meant to run, by whether they serve their clients. */
  readonly up: readonly string[];
  readonly down: readonly string[];
  readonly issues: readonly Issue[];
  /** What the diagnosis has found, once it has run. */
  readonly cause?: Translated;
  /** The cause is of what only a later fault would bring out, such as a node that can't be fenced. */
  readonly isCauseLatent?: true;
}

export const NO_CLUSTER: Health = { state: 'no-cluster', violations: [], up: [], down: [], issues: [] };
