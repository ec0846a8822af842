import { deepEqual } from 'fast-equals';
import { type Health, NO_CLUSTER } from '../analysis/health/state';
import type { Fault } from '../faults/fault';
import { entryOf, setEntry } from '../kernel/records';
import type { LabDisplay, Tick, Withheld } from '../lab/grading/display';
import type { Verdict } from '../lab/grading/goals';
import type { Block } from '../network/blocks';
import type { Translated } from '../text/translated';
import { type Account, NO_ACCOUNTS } from '../views/account/account-view';
import type {
  ClientView,
  ClusterHold,
  FaultView,
  MachineView,
  NetworkView,
  ResourceView,
  ServiceView,
} from '../views/cluster-view';
import type { CommandView } from '../views/command-view';
import type { DiskView } from '../views/disk-view';
import { type MechanismView, NO_MECHANISM } from '../views/mechanism-view';
import type { OrdersView } from '../views/orders/order-view';
import type { RefusalView } from '../views/refusal-view';
import { NO_ROLES, type RolesView } from '../views/role-view';
import { type ServiceCheck, UNCHECKED } from '../views/service-check-view';
import type { SiteView } from '../views/site-view';
import type { StageView } from '../views/stage/stage-view';
import { NO_STORAGE, type StorageView } from '../views/storage/storage-view';
import type { TestTile } from '../views/tiles/tile-view';
import type { HistoryEntry } from '../world/history';
import type { Lock } from '../world/lab';
import type { Millis } from '../world/time';
import type { ToolSetName } from '../world/tool-set';
import type { Cluster } from './clusters/cluster';
import type { Marks } from './persistence/marks';
import type { LargeFile } from './persistence/world-size';
import { type AttemptPolicy, SANDBOX_POLICY } from './policy/attempt-policy';
import type { ExamFault, ExamResult, Hint, LabSummary } from './ports';
import type { Shortfall } from './recheck/finding';

/** Simulated milliseconds per wall-clock millisecond; 0 is paused. */
export type Speed = 0 | 0.25 | 1 | 10 | 60;

export interface ClockView {
  readonly now: Millis;
  /** Unix ms of `now === 0`. */
  readonly epoch: number;
  readonly speed: Speed;
  /** The clock is fast-forwarding because a command is waiting for simulated time. */
  readonly fastForwarding: boolean;
  /** The running command as `machine: command`, or null. */
  readonly waitingFor: string | null;
}

export interface LabView extends LabDisplay {
  readonly id: string;
  /** Machines that get a terminal. The first is the one to type on. */
  readonly machines: readonly string[];
  readonly verdicts: readonly Verdict[];
  readonly ticks?: readonly Tick[];
  readonly hints: readonly Hint[];
  /** The work is finished or time is up, but the verdicts are not there yet. */
  readonly isGrading?: boolean;
  /** A typed command has changed something since the verdicts, and new ones are on their way. */
  readonly isRechecking?: boolean;
  /** When a running exam ends by the real clock, in ms since 1970. */
  readonly endsAt?: number;
  readonly withheld?: Withheld;
  /** The tiles before any test. Only a lab whose disasters open one at a time has them. */
  readonly plannedTiles?: readonly TestTile[];
  /** The latest exam result in this world. */
  readonly exam: ExamResult | null;
  /** The student has changed or broken something since that test. */
  readonly isExamOutdated?: boolean;
}

interface UndoView {
  /** What would be undone, e.g. `node1# pcs cluster stop` or a fault's name. */
  readonly label: string;
  readonly count: number;
}

/** What going back to before a line takes with it. */
export interface TakenBack {
  /** The other commands, apart from those that only look. */
  readonly commands: number;
  readonly answers: number;
  /** Such as a fault or an upload. */
  readonly hasOtherActions: boolean;
}

export interface SavingView {
  readonly state: 'saved' | 'unsaved' | 'off' | 'failed';
  /** Why it is off or failed. */
  readonly reason: 'other-tab' | 'no-storage' | 'broken-world' | 'too-large' | 'disk-full' | 'error' | null;
  /** After a failure: the largest file, if it is large enough to matter. */
  readonly file?: LargeFile;
  /** For each changed text in an open editor: how to recover it after a reload, or null if it would be lost. */
  readonly editors?: readonly (string | null)[];
  /** How many user actions the stored world includes (see `isUserAction`). */
  readonly actions: number;
}

/** An exam trial or a stress scenario that is being played in place of the current world. */
export interface PlaybackView {
  readonly trial: string;
  /** An exam trial has its title in `result`, and here only the scenario in which it failed. */
  readonly title?: Translated;
  /** Of the run that is shown. A trial that was run again may have ended otherwise than in the exam. */
  readonly result?: ExamFault;
  readonly elapsed: Millis;
  readonly over: boolean;
  /** Of a recording, in ms of playing time. */
  readonly track?: { readonly position: number; readonly length: number; readonly events: readonly number[] };
  /** The copy runs on, and has terminals. */
  readonly isDebugging?: true;
  /** The trial wrote no logs in that copy. */
  readonly lacksLogs?: true;
  /** What undo would take back in that copy. */
  readonly undo?: string;
  readonly redo?: string;
}

/** The timeline branch that led to the current world, or the most recently abandoned one. */
export type BranchName = 'present' | 'other';

/** The past moment being displayed. The clock stands still meanwhile. */
export interface PastView {
  readonly branch: BranchName;
  readonly time: Millis;
}

/**
 * Everything that the page displays of a simulation. A part that changes is replaced as a whole. The world stays in the
 * worker, so add here whatever a panel needs to show.
 */
export interface PublicView {
  readonly world: string;
  readonly tools: ToolSetName;
  /** The installed version, which may be later than the tool set's. */
  readonly pcs: string;
  /** Whether this is the rehearsal of a cluster that is run with the crm shell. */
  readonly usesCrm: boolean;
  /** It rehearses a real cluster, or has machines that the user has described, so its names may be confidential. */
  readonly mayBeReal?: true;
  readonly clock: ClockView;
  readonly machines: Readonly<Record<string, MachineView>>;
  readonly networks: Readonly<Record<string, NetworkView>>;
  /** By id, in the order of the configuration; members of a group follow it. */
  readonly resources: Readonly<Record<string, ResourceView>>;
  readonly hold: ClusterHold;
  readonly sites: readonly SiteView[];
  readonly mechanism: MechanismView;
  readonly clients: readonly ClientView[];
  readonly services: readonly ServiceView[];
  readonly serviceCheck: ServiceCheck;
  readonly roles: RolesView;
  readonly disks: readonly DiskView[];
  /** Empty where settings are withheld. */
  readonly storage: StorageView;
  /** Null if there are none, or the student is to count them. */
  readonly orders: OrdersView | null;
  /** The lab has a shop, whose customers haven't tried it yet. */
  readonly awaitsCustomers?: true;
  readonly canStartCustomers: boolean;
  /** Active network faults. */
  readonly faults: readonly FaultView[];
  /** Traffic that the machines' packet filters stop. */
  readonly blocks: readonly Block[];
  /** What the last typed line changed. Null where that is withheld. */
  readonly lastCommand: CommandView | null;
  /** Where recent attempts were refused, newest first. */
  readonly refusals: readonly RefusalView[];
  /** For each thing that is broken, including the network, the fault request that repairs it. */
  readonly repairs: readonly Fault[];
  /** The answer to the `stage` request. */
  readonly stage: StageView<PublicView> | null;
  /** The aids that the open lab withholds. */
  readonly locked: readonly Lock[];
  readonly policy: AttemptPolicy;
  readonly health: Health;
  /** What the latest fault has led to, up to the displayed moment. */
  readonly account: Account | null;
  /** The same for the faults of each whole branch, oldest first. */
  readonly accounts: Readonly<Record<BranchName, readonly Account[]>>;
  readonly undo: UndoView | null;
  /** What redo would do again. */
  readonly redo: string | null;
  /** Something was done since the start world. Work from another computer has no undo steps to show it. */
  readonly hasWork: boolean;
  readonly past: PastView | null;
  readonly playback: PlaybackView | null;
  /** Changes whenever the timeline is replaced: by undo, a fork or another lab. */
  readonly timelineRevision: number;
  readonly saving: SavingView;
  /** Stored work in the open lab no longer earns what it shows, and the student has yet to read that. */
  readonly recheck: Shortfall | null;
  readonly labs: readonly LabSummary[];
  /** The lab that the world belongs to. It is known before `lab` has loaded. */
  readonly labId: string | null;
  readonly lab: LabView | null;
  /** The world belongs to no lab. `lab` is also null while a lab is loading. */
  readonly isOutsideLabs: boolean;
  /** Null in a lab, and where clusters have no names. */
  readonly cluster: Cluster | null;
  /** The learner's, the most recently opened first. */
  readonly clusters: readonly Cluster[];
  /** The id of the world's lab, if that lab isn't in the catalogue. */
  readonly unknownLab: string | null;
  /** Progress in each lab. */
  readonly marks: Marks;
}

export type OrderViews = Pick<PublicView, 'orders' | 'awaitsCustomers' | 'canStartCustomers'>;

/** The parts that changed. Machines, networks and resources are listed individually; null removes one. */
export interface ViewDiff extends Partial<Omit<PublicView, 'machines' | 'networks' | 'resources'>> {
  machines?: Record<string, MachineView | null>;
  networks?: Record<string, NetworkView | null>;
  resources?: Record<string, ResourceView | null>;
  /** New history entries. With `restart`, they replace the existing ones. */
  history?: { restart: boolean; entries: readonly HistoryEntry[] };
}

function diffRecord<T>(
  before: Readonly<Record<string, T>>,
  after: Readonly<Record<string, T>>,
): Record<string, T | null> | undefined {
  const changed: Record<string, T | null> = {};
  for (const [name, value] of Object.entries(after))
    if (!deepEqual(entryOf(before, name), value)) setEntry(changed, name, value);
  for (const name of Object.keys(before)) if (!Object.hasOwn(after, name)) setEntry(changed, name, null);
  return Object.keys(changed).length > 0 ? changed : undefined;
}

/** Returns undefined if nothing changed. */
export function diffViews(before: PublicView | null, after: PublicView): ViewDiff | undefined {
  const diff: ViewDiff = {};
  const { machines: _machines, networks: _networks, resources: _resources, ...whole } = after;
  for (const part of Object.keys(whole) as (keyof typeof whole)[]) {
    if (before === null || !deepEqual(before[part], after[part])) Object.assign(diff, { [part]: after[part] });
  }
  const machines = diffRecord(before?.machines ?? {}, after.machines);
  const networks = diffRecord(before?.networks ?? {}, after.networks);
  if (machines) diff.machines = machines;
  if (networks) diff.networks = networks;
  const resources = diffRecord(before?.resources ?? {}, after.resources);
  if (resources) diff.resources = resources;
  return Object.keys(diff).length > 0 ? diff : undefined;
}

function applyRecord<T>(
  before: Readonly<Record<string, T>>,
  changed: Record<string, T | null> | undefined,
): Readonly<Record<string, T>> {
  if (!changed) return before;
  const after: Record<string, T> = { ...before };
  for (const [name, value] of Object.entries(changed)) {
    if (value === null) delete after[name];
    else setEntry(after, name, value);
  }
  return after;
}

/** Unchanged parts keep their identity, so that their components needn't render again. */
export function applyDiff(view: PublicView, diff: ViewDiff): PublicView {
  const { machines, networks, resources, history: _history, ...whole } = diff;
  return {
    ...view,
    ...whole,
    machines: applyRecord(view.machines, machines),
    networks: applyRecord(view.networks, networks),
    resources: applyRecord(view.resources, resources),
  };
}

export const EMPTY_VIEW: PublicView = {
  world: '',
  tools: 'course',
  usesCrm: false,
  pcs: '',
  clock: { now: 0, epoch: 0, speed: 1, fastForwarding: false, waitingFor: null },
  machines: {},
  networks: {},
  resources: {},
  hold: null,
  sites: [],
  mechanism: NO_MECHANISM,
  clients: [],
  services: [],
  serviceCheck: UNCHECKED,
  roles: NO_ROLES,
  disks: [],
  storage: NO_STORAGE,
  orders: null,
  canStartCustomers: false,
  faults: [],
  blocks: [],
  lastCommand: null,
  refusals: [],
  repairs: [],
  stage: null,
  locked: [],
  policy: SANDBOX_POLICY,
  health: NO_CLUSTER,
  account: null,
  accounts: { present: NO_ACCOUNTS, other: NO_ACCOUNTS },
  undo: null,
  redo: null,
  hasWork: false,
  past: null,
  playback: null,
  timelineRevision: 0,
  saving: { state: 'saved', reason: null, actions: 0 },
  recheck: null,
  labs: [],
  labId: null,
  lab: null,
  isOutsideLabs: false,
  cluster: null,
  clusters: [],
  unknownLab: null,
  marks: {},
};
