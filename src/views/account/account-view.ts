import type { Downtime } from '../../analysis/judge/downtime';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';

export interface Stretch {
  readonly from: Millis;
  /** Null while it lasts. */
  readonly to: Millis | null;
}

/** `takeover`: services were started although their old node was not stopped. `down`: clients wait, and no timer is known to run. */
export type PhaseName =
  | 'detection'
  | 'token'
  | 'membership'
  | 'quorum'
  | 'ticket'
  | 'fencing'
  | 'unfenced'
  | 'recovery'
  | 'takeover'
  | 'down'
  | 'danger';

export interface Phase extends Stretch {
  readonly name: PhaseName;
  /** Throughout a `down` phase, only the disk was lost, and clients were answered from a cache. */
  readonly isCached?: boolean;
}

export interface FencingResult {
  readonly by: string;
  readonly target: string;
  /** `missed`: reported as done, but the target kept running. `confirmed`: an administrator vouched for it. */
  readonly state: 'pending' | 'done' | 'failed' | 'missed' | 'confirmed';
  readonly time: Millis;
}

/** A fencing that cut another machine's power, or was reported as done while its target kept running. */
export interface Miss {
  readonly target: string;
  /** The other machine, and the id of its power cut in the history. */
  readonly victim: { readonly machine: string; readonly entry: number } | null;
  /** The ids of the history's reports of success. */
  readonly reports: readonly number[];
}

/** A service that runs on another machine than before the fault, and only there. */
export interface Failover {
  readonly service: string;
  readonly from: string;
  readonly to: string;
}

/** The worst first. `stranded`: commits that the new primary never got. */
export const HARMS = ['lost-writes', 'stranded', 'diverged', 'mounted-twice', 'active-twice', 'ticket-twice'] as const;

export interface Harm extends Stretch {
  readonly kind: (typeof HARMS)[number];
  /** The resource, address, disk, ticket or machine. */
  readonly subject: string;
  /** How many writes, unless that is unknown or withheld. */
  readonly count?: number;
}

/** The worst first. `unprotected`: a node that had to be fenced was not. `unknown`: no client saw how it ended. */
const OUTCOMES = ['harmed', 'down', 'unprotected', 'pending', 'unknown', 'recovered', 'unaffected'] as const;

export type Outcome = (typeof OUTCOMES)[number];

/** What one fault led to. */
export interface Account extends Stretch {
  /** The injected fault or the typed line. Null if it is unknown or withheld. */
  readonly fault: HistoryEntry | null;
  /** In order. None overlaps another. */
  readonly phases: readonly Phase[];
  /** The latest attempt to fence each machine. */
  readonly fencings: readonly FencingResult[];
  readonly misses: readonly Miss[];
  /** The machines that went down or left their cluster, even if they are back. */
  readonly departed: readonly string[];
  readonly failovers: readonly Failover[];
  /** When clients missed at least one service. Null if no working service was being watched, or one wasn't seen to return. */
  readonly outages: readonly Stretch[] | null;
  /** The services that are not back. */
  readonly down: readonly string[];
  /** The worst first. */
  readonly harms: readonly Harm[];
  readonly outcome: Outcome;
  /** The administrator has changed the configuration since its end, and so has moved on. */
  readonly isSuperseded: boolean;
}

export const NO_ACCOUNTS: readonly Account[] = [];

export const lengthOf = ({ from, to }: Stretch, now: Millis): Millis => (to ?? now) - from;

/** The clients' longest wait up to `now`. */
export function downtimeAt({ outages }: Account, now: Millis): Downtime | null {
  if (!outages) return null;

  return {
    ms: Math.max(0, ...outages.map((outage) => lengthOf(outage, now))),
    isDown: outages.some(({ to }) => to === null),
  };
}

/** The moment at which a fault happens to strike accounts for differences up to this. */
const SAME_OUTAGE_MS = 500;

/** Positive if `one` is the better result, and 0 if neither is. Harm to data outranks any outage. */
export function compareAccounts(one: Account, other: Account): number {
  const rankOf = ({ harms: [worst], outcome }: Account) =>
    worst ? HARMS.indexOf(worst.kind) : HARMS.length + OUTCOMES.indexOf(outcome);
  const waitOf = (account: Account) => downtimeAt(account, account.from)?.ms ?? 0;
  if (rankOf(one) !== rankOf(other) || one.harms.length > 0 || one.to === null || other.to === null)
    return rankOf(one) - rankOf(other);

  const saved = waitOf(other) - waitOf(one);
  return Math.abs(saved) > SAME_OUTAGE_MS ? saved : 0;
}

/** Whether harm may still be in the data. Resolving diverged copies keeps one of them whole, which ends all but a loss. */
export function leavesHarm({ harms }: Account): boolean {
  const hasDiverged = harms.some(({ kind }) => kind === 'diverged');
  return hasDiverged ? harms.some(({ to }) => to === null) : harms.length > 0;
}

/** Adds a loss that only a writing client or the database itself can tell. */
export function withHarm(account: Account, harm: Harm): Account {
  const others = account.harms.filter(({ kind, subject }) => kind !== harm.kind || subject !== harm.subject);
  return { ...account, outcome: 'harmed', harms: worstFirst([harm, ...others]) };
}

export const worstFirst = (harms: readonly Harm[]): Harm[] =>
  harms.toSorted((a, b) => HARMS.indexOf(a.kind) - HARMS.indexOf(b.kind));
