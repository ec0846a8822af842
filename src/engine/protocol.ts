import type { PartitionExplanation, QuorumExplanation } from '../corosync/explanation';
import type { Fault, PowerAction } from '../faults/fault';
import type { LabFiles } from '../lab/format/files';
import type { Problem } from '../lab/format/problem';
import type { ResourceExplanation } from '../pacemaker/explain/explanation';
import type { Outcome, Visit } from '../programs/network/browser/page';
import type { Offer } from '../shell/tty';
import type { HistoryEntry } from '../world/history';
import type { Millis } from '../world/time';
import type { ExamResult, Hint, Language } from './ports';
import type { BranchName, PublicView, Speed, ViewDiff } from './views/view';

/**
 * What the page and the engine say to each other. Requests have an answer; notices have none. Everything is plain data
 * that `postMessage` can clone.
 */

/** A fault as the page asks for it; `undo` takes it back. */
export type FaultRequest = Fault;
export type { PowerAction };

/** Requests by name: parameters and answer. */
export interface Requests {
  /** First request: begins to run the saved world, or a fresh one. */
  start: { params: { language: Language; lab: string | null; fresh: boolean }; answer: StartAnswer };
  'terminal.open': { params: { terminal: number; machine: string; columns: number; rows: number }; answer: null };
  'terminal.close': { params: { terminal: number }; answer: null };
  speed: { params: { speed: Speed }; answer: null };
  /** Handles the next event and pauses. */
  step: { params: null; answer: null };
  /** The answer is null or why it couldn't be done, as there is no such machine; then nothing has changed. */
  fault: { params: FaultRequest; answer: string | null };
  /** A machine's browser loads a page, or with null stops. The answer is null when it was stopped. */
  visit: { params: Visit | null; answer: Outcome | null };
  undo: { params: null; answer: null };
  /** Shows a moment of the past; without a time, the present again. */
  look: { params: { branch: BranchName; time: Millis | null }; answer: null };
  /** Makes the moment that is looked at the present; the future that was stays beside it. */
  fork: { params: null; answer: null };
  courses: { params: null; answer: Courses };
  /** The cluster at a moment that isn't shown; without a time, at the end of its course. */
  glance: { params: { branch: BranchName; time: Millis | null }; answer: Glance };
  /** The way to the present world as text, for a link. */
  share: { params: null; answer: SharedRun };
  /** Plays such a way again, and puts its world in place. */
  replay: { params: { run: string }; answer: { error: string | null; print: string } };
  /** Results and lectures: a name of class/requests.ts, and its parameters. */
  class: { params: readonly unknown[]; answer: unknown };
  /** Back to the beginning of the lab, or of the world without one. */
  reset: { params: null; answer: null };
  /** Another lab: its world as it was left, or the one it begins in. */
  /** The machines as the course leaves them at the end of a chapter, without a lab. */
  'chapter.open': { params: { chapter: string }; answer: null };
  'lab.open': { params: { lab: string }; answer: null };
  /** Keeps a foreign lab and opens it. The answer is its key, or why it can't run. `student`: a name that decides its variables. */
  'lab.add': {
    params: { files: LabFiles; student?: string };
    answer: { lab: string | null; problems: readonly Problem[] };
  };
  /** Lists the foreign labs of earlier visits. */
  'lab.recall': { params: null; answer: null };
  'lab.remove': { params: { lab: string }; answer: null };
  'lab.files': { params: { lab: string }; answer: LabFiles };
  'lab.handout': { params: { path: string }; answer: string | null };
  'lab.answer': { params: { goal: string; text: string }; answer: null };
  /** Answered at once by an engine that isn't stuck. */
  pulse: { params: null; answer: null };
  'lab.text': { params: { language: Language }; answer: string };
  'lab.hint': { params: { goal: string | null; step: number }; answer: Hint | null };
  'lab.exam': { params: null; answer: ExamResult };
  /** Plays a trial of the exam in the picture; without one, shows the present again. */
  'lab.watch': { params: { trial: string | null }; answer: null };
  /** Why a resource is where it is now; null when there is no cluster, or no such resource in it. */
  explain: { params: { resource: string }; answer: ResourceAnswer | null };
  /** What decided each partition's quorum; with options, also what would decide it then. */
  quorum: { params: { options: Readonly<Record<string, string | null>> }; answer: readonly QuorumAnswer[] };
  /** A gzipped world. */
  export: { params: null; answer: Uint8Array };
  import: { params: { bytes: Uint8Array<ArrayBuffer> }; answer: { error: string | null } };
  /** The saved text that could not be read. */
  'broken.export': { params: null; answer: string | null };
  /** Drops the broken world and begins a fresh one. */
  'broken.discard': { params: null; answer: null };
}

export type RequestName = keyof Requests;

/** Something that was decided about a resource or happened to it. */
export interface Decision {
  readonly entry: HistoryEntry;
  /** What it follows from, the nearest first. */
  readonly causes: readonly HistoryEntry[];
}

export interface ResourceAnswer {
  readonly explanation: ResourceExplanation;
  /** The newest first. */
  readonly decisions: readonly Decision[];
}

export interface QuorumAnswer {
  readonly partition: PartitionExplanation;
  /** With other options; a text says why corosync wouldn't start with them. Null: nothing else was supposed. */
  readonly supposed: QuorumExplanation | string | null;
}

/** What happened in one course of events; the history may begin before what can be looked at. */
export interface Course {
  readonly start: Millis;
  readonly end: Millis;
  readonly history: readonly HistoryEntry[];
}

export interface Courses {
  readonly present: Course;
  /** The one that was left last, from where the two parted. */
  readonly other: Course | null;
}

export interface Glance extends Pick<PublicView, 'machines' | 'resources'> {
  readonly time: Millis;
}

export interface SharedRun {
  readonly run: string;
  /** A fingerprint of the world that it leads to. */
  readonly print: string;
}

export interface StartAnswer {
  /** `fresh`: nothing was saved; `resumed`: goes on; `broken`: what was saved can't be read, and is kept. */
  readonly outcome: 'fresh' | 'resumed' | 'broken';
  /** Why the saved world can't be read. */
  readonly reason: string | null;
}

/** What the page says without waiting for an answer. */
export type PageNotice =
  | { readonly kind: 'terminal.input'; readonly terminal: number; readonly data: string }
  | { readonly kind: 'terminal.resize'; readonly terminal: number; readonly columns: number; readonly rows: number }
  /** So many characters have been painted. */
  | { readonly kind: 'terminal.ack'; readonly terminal: number; readonly characters: number }
  | { readonly kind: 'visibility'; readonly visible: boolean };

export type EngineNotice =
  | { readonly kind: 'view'; readonly diff: ViewDiff }
  | { readonly kind: 'terminal.output'; readonly terminal: number; readonly data: string }
  /** The line that was probably meant; good until the next key. */
  | { readonly kind: 'terminal.offer'; readonly terminal: number; readonly offer: Offer }
  /** The world was replaced (undo, reset, import): the terminal's shell is gone. */
  | {
      readonly kind: 'terminal.closed';
      readonly terminal: number;
      /** `lab`: another one was opened. */
      readonly why: 'exit' | 'replaced' | 'lab' | 'power';
      /** Where the new world belongs to another lab: the one before, and the one now. */
      readonly labs?: { readonly from: string | null; readonly to: string | null };
    }
  | { readonly kind: 'exam.progress'; readonly done: number; readonly of: number }
  /** A bug of ours. `kept` says whether the world before it is intact. */
  | { readonly kind: 'failure'; readonly message: string; readonly detail: string; readonly kept: boolean };

export type ToEngine =
  | {
      readonly [N in RequestName]: { readonly id: number; readonly request: N; readonly params: Requests[N]['params'] };
    }[RequestName]
  | { readonly notice: PageNotice };

/** Requests that only ask. */
const QUESTIONS: readonly RequestName[] = [
  'start',
  'terminal.open',
  'terminal.close',
  'lab.text',
  'lab.recall',
  'lab.files',
  'lab.handout',
  'pulse',
  'lab.hint',
  'lab.watch',
  'explain',
  'quorum',
  'export',
  'look',
  'courses',
  'glance',
  'share',
  'class',
];

/** Whether a message may change what is worth keeping: both ends count these, so that the page knows what the store has. */
export function isUserAction(message: ToEngine): boolean {
  if ('request' in message) return !QUESTIONS.includes(message.request);
  const { notice } = message;
  // Control characters end a line or a program.
  return notice.kind === 'terminal.input' && /[\x00-\x1f]/.test(notice.data);
}

export type FromEngine =
  | { readonly answerTo: number; readonly answer: unknown }
  | { readonly answerTo: number; readonly error: string }
  | { readonly notice: EngineNotice };
