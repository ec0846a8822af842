/** The kinds of thing that the page can say about a cluster. A statement has facts, and no language. */
import type { Issue, Violation } from '../../../../analysis/health/state';
import type { Translated } from '../../../../text/translated';
import type { Account, Harm } from '../../../../views/account/account-view';
import type { Delay, ShotView, StepView } from '../../../../views/mechanism-view';
import type { OrderFailure } from '../../../../world/shop';
import type { Millis } from '../../../../world/time';
import type { MechanismMessages } from '../mechanism/messages';
import type { ShotPhase } from '../mechanism/shot-phase';
import type { Names } from '../name-lists';

/** `danger` is a threat to data, `bad` a failure that the cluster has not overcome. */
export type Tone = 'danger' | 'bad' | 'warn' | 'good' | 'plain';

export const isWarning = (tone: string): boolean => tone === 'danger' || tone === 'bad' || tone === 'warn';

/** The judge's issues, with those about a lost node told apart by how its fencing stands. */
export type IssueWording = Issue['kind'] | 'joining' | 'fenced' | 'refencing' | 'fencing-pending' | 'dropped-out';

/** How far a lab about storage has built it. */
export type StorageStep =
  'none' | 'mirror' | 'partition' | 'physical-volume' | 'group' | 'volume' | 'file-system' | 'mounted';

type None = unknown;

/** What can be the headline. Each comment names the `subject`, if there is one. */
interface HeadlineFacts {
  withheld: None;
  /** Resources, disks, tickets or volumes. */
  violation: { violation: Violation['kind']; machines: Names; isSplitBrain: boolean };
  /** The machines that each confirmed orders which the other's copy lacks. */
  'orders-split': None;
  'orders-lost': { count: number };
  /** The machines whose mounted copies lack them. */
  'orders-missing': { count: number };
  /** Services. */
  'files-lost': None;
  /** What was harmed. */
  harm: { harm: Harm['kind']; account: Account };
  /** The target. */
  misfire: { shot: ShotView; phase: 'astray' | 'missed'; keptRunning?: boolean };

  /** The machines that wait. `down`: those that they still count. */
  token: { down: Names };
  /** The machines that wait. */
  consensus: None;
  /** The machines that wait. */
  qdevice: None;
  /** Both rivals. */
  race: { delayed?: string };
  /** The machines whose watchdog isn't fed. */
  watchdog: None;
  /** The target. `delayMs` is set in the phase `delayed`. */
  fencing: { shot: ShotView; phase: ShotPhase; delayMs: Millis; isTargetRunning: boolean };
  /** The resource. */
  unnoticed: { machine: string; isMonitored: boolean };
  /** The resource. */
  step: { step: StepView };
  'all-stopped': None;
  'needs-fence-device': None;

  'two-quorums': None;
  /** The database's machine. */
  stalled: None;
  /** Resources, addresses or volumes. `isServing`: clients are answered all the same. */
  issue: { issue: IssueWording; nodes: Names; isServing: boolean };
  /** Services, or without a cluster an address. */
  outage: { problem?: Translated };
  /** Services that Pacemaker reports as started, where no request is known to have failed. */
  unusable: { problem?: Translated };
  /** Services. */
  'storage-lost': { problem?: Translated };
  /** Services. */
  'awaits-locks': { problem?: Translated };
  /** An address with its port, unless that is withheld. `isStarted`: Pacemaker reports the service as started. */
  unanswered: { isStarted: boolean; problem?: Translated };
  /** An address with its port, unless that is withheld. */
  'wrong-answer': { problem?: Translated };
  /** The machine that refused it. */
  'order-refused': None;
  'shop-closed': { failure: OrderFailure };
  unconfigured: { readonly hasEarlier?: true };
  /** The lab's resources. */
  'service-stopped': None;

  /** The machines that wait. */
  'locks-held': { holders: Names };
  /** The machines whose writes a reservation refuses. */
  'writes-refused': None;
  /** The machines that were fenced from a disk that they still have mounted. */
  'fenced-mount': None;
  /** NFS clients. */
  'awaits-grace': None;
  /** The machines that go on writing. */
  'path-lost': None;
  /** The service that exports them from the machine's own disk. */
  'local-export': { machine: string; paths: Names };
  /** Initiators. */
  'no-acl': { server: string };
  /** Initiators. */
  'old-initiator-name': None;
  /** The machines that have it mounted. */
  'writes-fail': { path: string };
  /** The volume group. */
  'owns-group': { machine: string };
  /** Initiators. */
  'logged-in': None;
  /** Initiators. */
  'sessions-down': None;
  /** The target's machine. */
  exports: { luns: number };
  /** The disk, volume group or volume that has come this far. `machines` have it mounted, or are DRBD's primaries. */
  'storage-step': { step: StorageStep; machines: Names };

  /** The machines that serve now. */
  'took-over': { fenced: Names; waitedMs: Millis };
  'came-back': { waitedMs: Millis; outages: number };
  formed: { nodes: number };

  /** The machines that take orders. */
  'shop-open': None;
  healthy: None;
  /** A lab that doesn't use fencing is passed. */
  serving: None;
  /** The address. */
  serves: { machine: string };
  /** The address. */
  pings: { machine: string };
  /** Clients are answered, and no failover was tried. `isFinal`: nor will one be. */
  answers: { isFinal: boolean };
  unverified: None;
  online: { nodes: number; areAllStarted: boolean };
  checking: None;
  'no-cluster': None;
}

export type ToldWait = Exclude<keyof MechanismMessages['wait'], 'token' | 'consensus' | 'qdevice' | 'watchdog'>;

/** What only the narration tells. The subject is machines, unless a comment says otherwise. */
interface RemarkFacts {
  'danger-lasts': { reason: 'diverged' | 'unfencedStart' | 'twoCopies' };
  masters: None;
  'fencing-failed': { shot: ShotView; cause?: Translated };
  wait: { wait: ToldWait; of: string };
  delay: { delay: Delay; of: string; cause?: Translated };
  /** The resource. */
  planned: { step: StepView };
  /** The resource. */
  blocked: { machine: string };
  'no-quorum-anywhere': { partitions: readonly Names[] };
  'ignores-quorum': None;
  'waits-for-all': None;
  'lacks-votes': { votes: number; needed: number; isWaiting: boolean };
  election: None;
  cause: { cause: Translated };
  'race-won': { loser: string };
  'fencing-over': { shot: ShotView; phase: ShotPhase };
  /** The ticket. */
  'no-ticket': None;
  'all-standby': None;
  /** The address. */
  complaint: { problem: Translated };
  returned: { by: string };
  /** The resource. */
  barred: { machine: string };
  /** The volume. */
  'not-replicating': None;
  'not-streaming': None;
  cost: { waitedMs: Millis; outages: number };
  master: None;
  ring: None;
}

type Facts = HeadlineFacts & RemarkFacts;

export type Kind = keyof Facts;
export type HeadlineKind = keyof HeadlineFacts;
export type RemarkKind = keyof RemarkFacts;

export type Statement<K extends Kind = Kind> = {
  [Each in K]: { readonly kind: Each; readonly tone: Tone; readonly subject: Names } & Readonly<Facts[Each]>;
}[K];

export type Headline = Statement<HeadlineKind>;
