import type { LabFiles } from '../../lab/format/files';
import type { Verdict } from '../../lab/grading/verdict';
import type { World } from '../../world/world';
import type { Cluster } from '../clusters/cluster';
import type { TaskResult } from '../drills/task-result';
import type { FoundCause } from '../explain/found-cause';
import type { ExamResult, LabSummary } from '../ports';
import type { Moment } from '../replay/input-log';
import type { Checkpoint } from '../timeline/checkpoints';
import type { Marks } from './marks';

/** The verdicts on a stored world. They hold for this release, and for the lab's files that have this fingerprint. */
export interface KnownVerdicts {
  readonly release: string;
  readonly labPrint: string;
  readonly verdicts: readonly Verdict[];
}

/** The user's work in one lab or cluster. */
export interface LabState {
  readonly world: World;
  /** The release that the world is of, if it was migrated since the last of its input. */
  readonly release?: string;
  /** Newest last. The worlds share unchanged parts, in the store too. */
  readonly undo: readonly Checkpoint[];
  /** As in `Checkpoints.undone`. Stored since 2.0.0. */
  readonly redo?: readonly Checkpoint[];
  readonly exam: ExamResult | null;
  /** The input log that leads to the world; absent if none was kept. */
  readonly moment?: Moment;
  /** The seed of the name whose work this is; absent if no link or LMS has named a learner. */
  readonly learner?: number;
  /** Of a step that the student has left, and not opened since. */
  readonly graded?: KnownVerdicts;
}

/** The input log that leads to the saved world. */
export interface StoredLog {
  readonly moment: Moment;
  /** Length of the serialized world. A mismatch means that an older release overwrote the world but not the log. */
  readonly length: number;
  /** The id by which the journal's records refer to this world. Written since 1.2.0. */
  readonly checkpoint?: string;
  /** The id of the cluster, outside labs. Written since 2.0.0. */
  readonly cluster?: string;
}

/** The best result that a learner has had in a lab, or in one attempt at an imported lab. It outlasts starting the lab over. */
export interface KeptResult {
  readonly lab: string;
  readonly learner?: number;
  readonly attempt?: string;
  /** Orders the results of one lab. The grade comes from a replay. */
  readonly rank: number;
  readonly text: string;
}

/** What is put aside for a learner who has left a shared computer. `page` is as in the file of all work. */
export interface LearnerProgress {
  readonly page: unknown;
  readonly marks: Marks;
}

/** Everything stored between visits. The keys are part of the storage format and must not be renamed. */
export interface StoredData {
  /** The current world at its last checkpoint, serialized. Every release reads and writes this key. */
  current: string;
  way: StoredLog | null;
  /** Undo steps and exam result of the current world. */
  beside: Omit<LabState, 'world'> & { readonly lab: string | null };
  /** What has changed since the checkpoint: each a `JournalRecord` as JSON, numbered from 0. */
  [record: `journal/${number}`]: string | null;
  clusters: readonly Cluster[];
  marks: Marks;
  results: readonly KeptResult[];
  /** Those that the page has yet to add to the learner's skills. */
  taskResults: readonly TaskResult[];
  /** Newest last. */
  causes: readonly FoundCause[];
  /** The list of imported labs. Each lab's files are under `files/ID`. */
  shelf: readonly LabSummary[];
  [files: `files/${string}`]: LabFiles;
  /** The state of a lab or cluster that isn't open, and under `lab/ID#LEARNER` that of a learner who has left this computer. */
  [lab: `lab/${string}`]: LabState | null;
  /** By the seed of the learner's name. */
  [learner: `learner/${number}`]: LearnerProgress | null;
}

export const journalKey = (record: number): `journal/${number}` => `journal/${record}`;

/** A key-value store. Every method rejects if storage is unavailable. */
export interface WorldStore {
  /** Null when nothing was saved. */
  read<K extends keyof StoredData>(key: K): Promise<StoredData[K] | null>;
  /** Writes all values atomically; null removes a key. A write survives a crash of the browser, and a strict one a power cut. */
  write(values: Partial<StoredData>, durability?: 'strict'): Promise<void>;
  remove(key: keyof StoredData): Promise<void>;
}
