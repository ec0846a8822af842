import type { Cause, Command } from '../analysis/diagnosis/cause';
import type { Scenario } from '../analysis/stress/scenarios';
import type { PartitionExplanation, QuorumExplanation } from '../corosync/explanation';
import type { Note } from '../course/errata/erratum';
import type { CautionReport } from '../explain/changes/report';
import type { TypedCommand } from '../explain/work/line';
import type { Fault, PowerAction } from '../faults/fault';
import type { LabFiles } from '../lab/format/files';
import type { Problem } from '../lab/format/problem';
import type { LabMode } from '../lab/grading/display';
import type { Obstacle } from '../lab/steps/enter';
import type { ResourceExplanation } from '../pacemaker/explain/explanation';
import type { Outcome, Visit } from '../programs/network/browser/page';
import type { Counterexample } from '../search/finding';
import type { TerminalReader } from '../shell/terminal';
import type { Failure, Offer, Success } from '../shell/tty';
import type { WorldDefect } from '../simulation/saved-world';
import type { Language, Translated } from '../text/translated';
import type { MachineBar } from '../views/account/lanes/lane-view';
import type { CommandView } from '../views/command-view';
import type { StageRequest } from '../views/stage/stage-view';
import type { TestTile } from '../views/tiles/tile-view';
import type { HistoryEntry } from '../world/history';
import type { OwnSite } from '../world/own-site';
import type { Rehearsal } from '../world/rehearsal';
import type { Millis } from '../world/time';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';
import type { Cluster, ClusterOrder } from './clusters/cluster';
import type { TaskResult } from './drills/task-result';
import type { PendingWork } from './exam/pending-work';
import type { ExplainReport } from './explain/report';
import type { ExamResult, Hint } from './ports';
import type { RehearsalView } from './rehearsal';
import type { Download, Transfer, Upload } from './terminals/transfer-types';
import type { BranchName, PublicView, SavingView, Speed, TakenBack, ViewDiff } from './view';
import type { Checked } from './worlds/own-site';

/**
 * The messages between the page and the engine. Requests are answered; notices are not. All of them are plain data that
 * `postMessage` can clone.
 */

/**
 * A fault to inject. `undo` reverts it. If it has `parts`, such as the links between two sites, they are injected instead,
 * and it only names them.
 */
export type FaultRequest = Fault & { readonly parts?: readonly Fault[] };
export type { PowerAction };

/** Requests by name: parameters and answer. */
export interface Requests {
  /** The first request: runs the saved world, or a new one. Its first view precedes the answer. */
  start: { params: StartOrder & { language: Language }; answer: StartAnswer };
  /** Follows `world.changing`. Answered once the new world is in place, its lab is loaded and its view is sent. */
  settle: { params: null; answer: null };
  /** Answers whether it goes on with a watcher, as after an undo. It then takes keys before it shows a prompt. */
  'terminal.open': { params: { terminal: number; machine: string; columns: number; rows: number }; answer: boolean };
  'terminal.close': { params: { terminal: number }; answer: null };
  /** Puts a file into the directory of a terminal's shell. */
  'file.upload': { params: { terminal: number; file: Upload }; answer: Transfer };
  /** Reads a file, or lists a directory, as a terminal's shell would. */
  'file.download': { params: { terminal: number; path: string }; answer: Download };
  speed: { params: { speed: Speed }; answer: null };
  /** Runs to the next event that the stage shows, and pauses. */
  step: { params: null; answer: null };
  /** Answers null on success, or else the reason (such as an unknown machine), in which case nothing has changed. */
  fault: { params: FaultRequest; answer: string | null };
  /** Starts or stops the customers, outside labs. Answers null, or why they can't start. */
  customers: { params: { running: boolean }; answer: Translated | null };
  /** Loads a page in a machine's browser; null stops loading. Answers null if the load was stopped. */
  visit: { params: Visit | null; answer: Outcome | null };
  /** Answers with what was undone, or null if nothing was. */
  undo: { params: null; answer: string | null };
  /** Answers with what was done again, or null if nothing was. */
  redo: Requests['undo'];
  /** The line that lost data, if undo may go back to before it. `blamed` is the line on a card. */
  'loss.find': { params: { blamed: Command | null }; answer: TypedCommand | null };
  /** Goes back to before that line's undo step, and answers with the step's first line. Undo then leads to the later work. */
  'loss.undo': Requests['loss.find'];
  /** What else an undo to before a card's line would take back. Null if undo may not go there. */
  'line.find': { params: { line: TypedCommand }; answer: TakenBack | null };
  /** Goes back to before that line's undo step, as `loss.undo` does. */
  'line.undo': { params: { line: TypedCommand }; answer: Command | null };
  /** Displays a past moment, or the present if `time` is null. */
  look: { params: { branch: BranchName; time: Millis | null }; answer: null };
  /** Continues from the displayed past moment. The abandoned future becomes the other branch. */
  fork: { params: null; answer: null };
  /** Chooses the picture that the view's `stage` holds from now on; null for none. */
  stage: { params: StageRequest | null; answer: null };
  /** The typed lines with their effects, oldest first. */
  commands: { params: null; answer: readonly CommandView[] };
  branches: { params: null; answer: BranchHistories };
  /** The timers that ran on each branch, for the timeline's lanes. */
  timers: { params: null; answer: Readonly<Record<BranchName, readonly MachineBar[]>> };
  /** The cluster's state at a moment, without displaying it. A null `time` means the end of the branch. */
  glance: { params: { branch: BranchName; time: Millis | null; since?: Millis }; answer: ClusterSnapshot };
  /** Encodes the input log of the current world, for a link. */
  share: { params: null; answer: SharedRun };
  /** Replays a shared input log and installs the resulting world. */
  replay: { params: { run: string }; answer: OpenedRun };
  /** The lab whose machines a run would replace. Null outside labs, or if the run can't be read. */
  'run.lab': { params: { run: string }; answer: string | null };
  /** Results and lectures: the name of a request in class/requests.ts, followed by its parameters. */
  class: { params: readonly unknown[]; answer: unknown };
  /** Drills: the name of a request in drills/requests.ts, followed by its parameters. */
  drill: { params: readonly unknown[]; answer: unknown };
  /** The ticket of the drill with this code. Null for a set or a damaged code. */
  'drill.ticket': { params: { code: string }; answer: Translated | null };
  /** The file of all work: the name of a request in portfolio/requests.ts, followed by its parameters. */
  portfolio: { params: readonly unknown[]; answer: unknown };
  /** Exams on a class server: the name of a request in sittings/requests.ts, followed by its parameters. */
  sitting: { params: readonly unknown[]; answer: unknown };
  /** Recordings on the stage: the name of a request in playback/requests.ts, followed by its parameters. */
  playback: { params: readonly unknown[]; answer: unknown };
  /** Restores the start world of the open lab, or the default world. It keeps its tool set unless another is named. */
  reset: { params: { tools: ToolSetName } | null; answer: null };
  /** Sets the tool set for labs and clusters that begin from now on. */
  'tools.choose': { params: { tools: ToolSetName }; answer: null };
  /** Gives it to the open one too, if no work has been done in it. */
  'tools.apply': { params: { tools: ToolSetName }; answer: KeptTools | null };
  /**
   * Opens a cluster that begins at the end of a course chapter. Its source is that world's name, unless another is given.
   * `earlierWorld` names the sandbox that a release before 2.0.0 had set up for this source.
   */
  'chapter.open': { params: Partial<ClusterOrder> & { chapter: string; earlierWorld?: string }; answer: null };
  /** Gets that world ready, and changes nothing. */
  'chapter.prepare': { params: { chapter: string }; answer: null };
  /** Opens a moment of a chapter's figure or question. A cluster that is resumed begins again with it, which can be undone. */
  'figure.open': { params: ClusterOrder & { world: World }; answer: null };
  /** Goes on in one of the view's `clusters`. */
  'cluster.switch': { params: { id: string }; answer: null };
  /** A name that is taken gets a number, and a blank one changes nothing. */
  'cluster.rename': { params: { id: string; name: string }; answer: null };
  /** Stores a copy of the open cluster, which stays open. Answers the copy. */
  'cluster.copy': { params: { name: string }; answer: Cluster };
  /** If it is open, the cluster before it is opened first. */
  'cluster.delete': { params: { id: string }; answer: null };
  /** Opens the copy of a real cluster. Answers null, or why it can't run. */
  'rehearsal.open': { params: Rehearsal; answer: Translated | null };
  /** Infers the machines of a pasted hosts file or guide. */
  'site.read': { params: { text: string }; answer: Checked<OwnSite> };
  'site.preview': { params: { description: string }; answer: Checked<PublicView> };
  /** Opens the user's own machines as a cluster. `played` is their state partway through the guide. */
  'site.open': { params: OwnSite & { played?: World }; answer: Checked<null> };
  /** What the present machines were built from, if they are the user's own. */
  'site.source': { params: null; answer: OwnSite | null };
  /** Null outside a rehearsal. */
  'rehearsal.view': { params: null; answer: RehearsalView | null };
  /** Switches to another lab: its saved world, or its start world. With `avoidsCheckpoint`, see `linkedLab`. */
  'lab.open': { params: { lab: string; student?: string; avoidsCheckpoint?: true }; answer: null };
  /** Goes on to another part of a lab with steps, on the present machines. If there are obstacles, nothing changes. */
  'step.goOn': { params: { lab: string }; answer: readonly Obstacle[] };
  /** Opens a part at its checkpoint. The present machines are kept as a cluster with this name. */
  'step.catchUp': { params: { lab: string; name: Translated }; answer: null };
  /** What going on would end. */
  'step.running': { params: null; answer: readonly PendingWork[] };
  /** The text of a part that isn't open. */
  'step.text': { params: { lab: string; language: Language }; answer: string };
  /** Imports and opens a lab. Answers its id, or why it can't run. `student` names the learner, and seeds the variables. */
  'lab.add': {
    params: { files: LabFiles; student?: string };
    answer: { lab: string | null; problems: readonly Problem[]; isOtherLearner?: boolean };
  };
  /** Lists the labs imported in earlier visits. */
  'lab.recall': { params: null; answer: null };
  'lab.remove': { params: { lab: string }; answer: null };
  'lab.files': { params: { lab: string }; answer: LabFiles };
  'lab.handout': { params: { path: string }; answer: string | null };
  'lab.answer': { params: { goal: string; text: string }; answer: null };
  /** Liveness check: answered immediately unless the engine is stuck. */
  pulse: { params: null; answer: null };
  /** Writes unsaved work now, even during a network outage. The answer is whether everything is stored. */
  save: { params: null; answer: boolean };
  /** Asks the tab that has the work to hand it over, so that `start` can go on. */
  'tab.takeOver': { params: null; answer: null };
  /** `lab` is the lab that the page shows, and `mode` the student's choice for it. */
  'lab.text': { params: { language: Language; lab?: string; mode?: LabMode }; answer: string };
  /** Ends the work in a lab that is graded at its end. */
  'lab.finish': { params: null; answer: null };
  'lab.pendingWork': { params: null; answer: readonly PendingWork[] };
  'lab.hint': { params: { goal: string | null; step: number }; answer: Hint | null };
  /** Ends the search for a cause. `lab.hint` then answers with the last step that is known. */
  'lab.cancelHint': { params: null; answer: null };
  /** The student's working commands, which takes some replays. Null if there are none. */
  'lab.runbook': { params: null; answer: RunbookAnswer | null };
  /** `lab.runbook` then fails. */
  'lab.cancelRunbook': { params: null; answer: null };
  /** The work's other changes and cautions, which takes some replays. Null if they can't be told. */
  'lab.changes': { params: null; answer: CautionReport | null };
  /** `lab.changes` then fails. */
  'lab.cancelChanges': { params: null; answer: null };
  /** The student has read the view's `recheck`. */
  'lab.closeRecheck': { params: null; answer: null };
  'lab.exam': { params: null; answer: ExamResult };
  /** Ends the running exam after its present trial. `lab.exam` then fails. */
  'lab.cancelExam': { params: null; answer: null };
  /** Plays a tile or trial of the exam in the topology view; null returns to the present. */
  'lab.watch': { params: { trial: string | null }; answer: null };
  /** A copy of the current world, for the stress test's workers. */
  'stress.world': { params: null; answer: World };
  /** Plays a scenario of that world in the topology view. `lab.watch` ends it. */
  'stress.watch': { params: { world: World; scenario: Scenario | Counterexample }; answer: null };
  /** Explains a resource's placement; null if there is no cluster or no such resource. */
  explain: { params: { resource: string }; answer: ResourceAnswer | null };
  /** Explains each partition's quorum and, given `options`, what it would be with those. */
  quorum: { params: { options: Readonly<Record<string, string | null>> }; answer: readonly QuorumAnswer[] };
  /** The erratum or the note about syntax that explains a line, if any. `added` is the text of an instructor's errata file. */
  erratum: { params: { outcome: Failure | Success; added: string | null }; answer: Note | null };
  /** A gzipped world. */
  export: { params: { page: unknown } | null; answer: Uint8Array };
  /** A file without a lab becomes a cluster, which is called `name` unless the file has its name. */
  import: { params: { bytes: Uint8Array<ArrayBuffer>; name?: string }; answer: ImportAnswer };
  /** The saved text that could not be read. */
  'broken.export': { params: null; answer: string | null };
  /** Deletes the unreadable saved world, so that saving can resume. */
  'broken.discard': { params: null; answer: null };
}

export type RequestName = keyof Requests;

export interface RunbookAnswer {
  readonly text: string;
  /** Its lines were played on the lab's start, and passed the lab. */
  readonly passes: boolean;
  /** How many disasters they survived, if they got only part of the way through a staged lab. */
  readonly survived?: number;
}

export type ImportAnswer =
  { readonly error: null; readonly restored?: RestoredWork } | { readonly error: string; readonly defect: WorldDefect };

/** Why the work in a file can't be handed in; the page has a sentence for each. */
export type PracticeReason = 'no-run' | 'edited' | 'copy' | 'other-learner' | 'unfinished-exam' | 'other-exam';

/** The work in a lab that a file has brought. */
export interface RestoredWork {
  readonly lab: string;
  /** Null if it counts. */
  readonly practice: PracticeReason | null;
  /** The lab had other work, which is now an undo step. */
  readonly replacedWork: boolean;
  /** The file's attempt or this browser's was a challenge, and now counts as guided. */
  readonly endedChallenge: boolean;
  /** What the page passed to `export`, unchecked. */
  readonly page?: unknown;
}

/** The open lab or cluster keeps another tool set than the chosen one: it has work in it, or the lab prescribes its own. */
export interface KeptTools {
  readonly tools: ToolSetName;
  readonly because: 'work' | 'lab';
}

/** A history entry about a resource. */
export interface Decision {
  readonly entry: HistoryEntry;
  /** The chain of causes, nearest first. */
  readonly causes: readonly HistoryEntry[];
}

export interface ResourceAnswer {
  readonly explanation: ResourceExplanation;
  /** Newest first. */
  readonly decisions: readonly Decision[];
  /** Why it fails or doesn't run, beyond what the scheduler knows. */
  readonly causes: readonly Cause[];
}

export interface QuorumAnswer {
  readonly partition: PartitionExplanation;
  /** The outcome with the requested options, or why corosync would reject them. Null if none were requested. */
  readonly supposed: QuorumExplanation | string | null;
}

/** The time range and history of one timeline branch. The history may begin before `start`. */
export interface BranchHistory {
  readonly start: Millis;
  readonly end: Millis;
  readonly history: readonly HistoryEntry[];
}

export interface BranchHistories {
  readonly present: BranchHistory;
  /** When the set-up ended and the user took over; 0 if that isn't known. */
  readonly began: Millis;
  /** Outages before this are unknown, as after a reload. */
  readonly watchedSince: Millis;
  /** The most recently abandoned branch, from the point where the two diverged. */
  readonly other: BranchHistory | null;
}

export interface ClusterSnapshot extends Pick<PublicView, 'machines' | 'resources' | 'account'> {
  readonly time: Millis;
}

export interface SharedRun {
  readonly run: string;
  /** Fingerprint of the world that the replay must produce. */
  readonly print: string;
}

/** A link's run ends in another world than the recorded one. */
export interface ReplayDifference {
  /** The release that made the link. */
  readonly release: string;
  /** Goals that are known to have another verdict now. */
  readonly goals: readonly string[];
}

export interface OpenedRun {
  readonly error: string | null;
  readonly print: string;
  readonly difference?: ReplayDifference;
}

/** What to open if nothing is saved and no lab is named: a lab, or a start world outside any lab. */
export interface FirstWorld {
  readonly lab?: string;
  readonly world?: string;
}

export interface StartOrder {
  /** The lab that the page's address names. */
  readonly lab: string | null;
  /** Whose values that lab gets, if it has no saved work. */
  readonly student?: string;
  /** As in `tools.choose`. */
  readonly tools?: ToolSetName;
  readonly fresh: boolean;
  readonly first?: FirstWorld;
}

export interface StartAnswer {
  /**
   * `fresh`: nothing was saved. `resumed`: the saved world runs. `broken`: it is unreadable, and was left in the store.
   */
  readonly outcome: 'fresh' | 'resumed' | 'broken';
  /** Why the saved world can't be read. */
  readonly reason: string | null;
}

/** Messages from the page that need no answer. */
export type PageNotice =
  /** Keys that were typed on several terminals at once have the same `stroke`, and are undone together. */
  | { readonly kind: 'terminal.input'; readonly terminal: number; readonly data: string; readonly stroke?: number }
  | { readonly kind: 'terminal.resize'; readonly terminal: number; readonly columns: number; readonly rows: number }
  /** Flow control: this many characters have been painted. */
  | { readonly kind: 'terminal.ack'; readonly terminal: number; readonly characters: number }
  /** Whether a download of the page or of any of its workers has failed and is being retried. */
  | { readonly kind: 'network'; readonly down: boolean }
  | { readonly kind: 'explain.report'; readonly id: number; readonly report: ExplainReport }
  /** Answers each `task.result`, in their order. */
  | { readonly kind: 'task.recorded' }
  | { readonly kind: 'visibility'; readonly visible: boolean };

export type EngineNotice =
  /** Journal entries for the class server. With `isFinal`, the student has finished. */
  | {
      readonly kind: 'sitting.input';
      readonly lab: string;
      readonly entries: readonly unknown[];
      readonly isFinal: boolean;
    }
  | { readonly kind: 'view'; readonly diff: ViewDiff }
  | { readonly kind: 'terminal.output'; readonly terminal: number; readonly data: string }
  /** A suggested correction of the typed line, valid until the next key, or an outcome that an erratum may explain. */
  | { readonly kind: 'terminal.offer'; readonly terminal: number; readonly offer: Offer }
  /** Sent when the reader changes, and again after each Enter. */
  | { readonly kind: 'terminal.reader'; readonly terminal: number; readonly reader: TerminalReader }
  /** The terminal's shell has ended, or its world was replaced (undo, reset, import). */
  | {
      readonly kind: 'terminal.closed';
      readonly terminal: number;
      /** `lab`: another lab was opened. */
      readonly why: 'exit' | 'replaced' | 'lab' | 'power';
    }
  /** Input that arrived after the terminal's shell was gone. */
  | { readonly kind: 'terminal.unread'; readonly terminal: number; readonly data: string }
  /** Sent ahead of the output that waited for the write. The view has it only later. */
  | { readonly kind: 'saving'; readonly saving: SavingView }
  /** Whether this tab has the work, waits for another tab's, or has given it to another. */
  | { readonly kind: 'tab'; readonly state: 'active' | 'waiting' | 'handed-over' }
  /** What a waiting tab needs to show the course. */
  | { readonly kind: 'tab.progress'; readonly progress: Pick<PublicView, 'labs' | 'marks'> }
  /** The world is about to be replaced. */
  | { readonly kind: 'world.changing'; readonly takesLong?: true }
  /** Another lab, learner or cluster has begun. It is sent before the answer to the request that opened it. */
  | { readonly kind: 'activity'; readonly id: string }
  /** Asks the page to pass an order to the worker that searches for causes, or with null to end that search. */
  | { readonly kind: 'explain.order'; readonly id: number; readonly order: object | null }
  /** Asks the page to start a worker of its pool for each port. No ports end the workers of that lease. */
  | {
      readonly kind: 'pool.lease';
      readonly id: number;
      readonly ports: readonly MessagePort[];
      readonly crashes?: MessagePort;
    }
  | { readonly kind: 'task.result'; readonly result: TaskResult }
  | { readonly kind: 'setup.progress'; readonly done: number; readonly of: number }
  | { readonly kind: 'exam.progress'; readonly tiles: readonly TestTile[] }
  /** An internal error. `kept` says whether the world is still intact. */
  | { readonly kind: 'failure'; readonly message: string; readonly detail: string; readonly kept: boolean };

export type ToEngine =
  | {
      readonly [N in RequestName]: { readonly id: number; readonly request: N; readonly params: Requests[N]['params'] };
    }[RequestName]
  | { readonly notice: PageNotice };

/** Requests that change nothing worth saving. */
const READ_ONLY_REQUESTS: readonly RequestName[] = [
  'chapter.prepare',
  'start',
  'settle',
  'terminal.open',
  'terminal.close',
  'file.download',
  'lab.text',
  'lab.recall',
  'lab.files',
  'lab.handout',
  'tools.choose',
  'tools.apply',
  'pulse',
  'save',
  'tab.takeOver',
  'lab.hint',
  'lab.cancelHint',
  'lab.pendingWork',
  'lab.runbook',
  'lab.cancelRunbook',
  'lab.changes',
  'lab.cancelChanges',
  'lab.closeRecheck',
  'lab.watch',
  'loss.find',
  'line.find',
  'rehearsal.view',
  'site.read',
  'site.preview',
  'site.source',
  'stress.world',
  'stress.watch',
  'explain',
  'quorum',
  'erratum',
  'export',
  'look',
  'stage',
  'commands',
  'branches',
  'timers',
  'glance',
  'share',
  'run.lab',
  'class',
  'drill',
  'drill.ticket',
  'portfolio',
  'sitting',
  'playback',
];

/**
 * Whether a message may change the saved state. Page and engine both count these messages, so the page can tell whether
 * its latest action has been saved.
 */
export function isUserAction(message: ToEngine): boolean {
  if ('request' in message) return !READ_ONLY_REQUESTS.includes(message.request);
  const { notice } = message;
  // Only control characters count: they submit a line or interrupt a program.
  return notice.kind === 'terminal.input' && /[\x00-\x1f]/.test(notice.data);
}

export type FromEngine =
  | { readonly answerTo: number; readonly answer: unknown }
  | { readonly answerTo: number; readonly error: string }
  | { readonly notice: EngineNotice };
