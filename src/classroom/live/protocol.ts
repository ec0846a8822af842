import * as z from 'zod/mini';
import type { Score } from '../../lab/grading/score';
import type { StudentExams } from '../sittings/protocol';

/** What the pages and the class server (`quorate serve --class`) send each other. */

export const LIMITS = {
  students: 500,
  nameLength: 100,
  textLength: 400,
  statusBytes: 16_000,
  /** A result, or a copy of a cluster. */
  runBytes: 2_000_000,
  /** A student's work file, or the course. The whole course's machines alone take over 4 MB. */
  fileBytes: 16_000_000,
  resultsPerStudent: 1_000,
  resultBytesPerStudent: 50_000_000,
  /** The runs and work files of all of a student's browsers. */
  partsPerStudent: 2_000,
  partBytesPerStudent: 50_000_000,
  requestsPerMinute: 600,
  bytesPerMinute: 40_000_000,
} as const;

/** A student's page looks for changes this often, and reports at least every `HEARTBEAT_MS`. */
export const REPORT_MS = 400;
export const HEARTBEAT_MS = 4_000;
/** It looks into its outbox this often. */
export const SEND_MS = 100;
/** The instructor's page asks this often. */
export const POLL_MS = 500;
/** Browsers run the timers of a hidden tab only once a minute. */
export const OFFLINE_MS = 75_000;

/** The records of a large class's grades would hold the server up if it sent them in one answer. */
export const ENTRIES_PER_PAGE = 1_000;

/** The ids that the server gives to students begin with this. They are the `sender` of their results. */
export const MEMBER_PREFIX = 'class-';

export const text = z.string().check(z.maxLength(LIMITS.textLength));
const translated = z.object({ ko: text, en: text });
export const count = z.number().check(z.minimum(0), z.maximum(Number.MAX_SAFE_INTEGER));

/** In a lab with steps. They are counted from 1. */
const step = z.object({ number: count, kind: z.enum(['slides', 'exercise']) });

/** Times are durations in ms, because the clocks of a classroom differ. */
export const statusSchema = z.object({
  /** The same for everybody who signs in at this browser. */
  browser: z.optional(z.string().check(z.maxLength(40))),
  isPaused: z.optional(z.boolean()),
  /** Identifies one raising of the hand, so that the instructor's answer doesn't lower the next. */
  hand: z.optional(z.object({ id: count, age: count })),
  /** The browser has work that the server has not confirmed. */
  unsent: z.optional(z.object({ age: count })),
  isDone: z.optional(z.boolean()),
  activity: z.optional(z.object({ id: text, title: translated, step: z.optional(step) })),
  /** The sentence above the student's picture of the cluster. */
  headline: z.optional(z.object({ text: translated, isWarning: z.boolean() })),
  progress: z.optional(z.object({ met: count, of: count })),
  goal: z.optional(z.object({ id: text, text: translated, reason: z.optional(translated), age: count })),
  error: z.optional(z.object({ machine: text, line: text, output: text, age: count })),
});
export type Status = z.infer<typeof statusSchema>;
export type RunSummary = Pick<Status, 'activity' | 'progress'>;

export interface Member {
  readonly id: string;
  readonly name: string;
  /** The student's credential, which they type to continue at another computer. */
  readonly code: string;
}

/** What a student's record held when the server started. The class file may have been replaced by an older copy. */
export interface RecordAtStart {
  readonly startId: string;
  readonly sequences: readonly { readonly device: string; readonly sequence: number }[];
}

/** The instructor invites everybody to an activity of the course. */
export interface Announcement {
  /** Tells one invitation from the next. */
  readonly id: string;
  readonly kind: 'chapter' | 'lab' | 'drills';
  readonly activity: string;
  /** To a new attempt. */
  readonly isFresh?: boolean;
}

export interface ToldScore extends Score {
  /** None of the student's results can be verified, so the gradebook has no points. Only pages of 1.1.0 show the 0. */
  readonly isUnverified?: boolean;
}

export interface ToldGrade extends ToldScore {
  /** The score behind it, if an earlier revision gave it. */
  readonly earned?: Score;
  /** Absent in the grades of 1.1.0, which had no record behind them. */
  readonly isRecorded?: true;
  /** The instructor has set this grade, or has undone that. `at` is in ms since 1970. */
  readonly change?: {
    readonly at: number;
    readonly reason: string;
    readonly isUndone: boolean;
    /** A better result still counts. */
    readonly isMinimum?: boolean;
  };
  /** Present if the instructor has regraded this lab. */
  readonly regrade?: {
    /** When that last lowered the grade, in ms since 1970. */
    readonly at?: number;
    /** The grade before the last fall, until the student has earned it again. */
    readonly from?: Score;
    /** The grade just after it. */
    readonly to?: ToldScore;
  };
}

/** A student's row of the gradebook, by lab id. */
export type Grades = Readonly<Record<string, ToldGrade>>;

export interface StatusAnswer {
  readonly atStart: RecordAtStart;
  /** The course's version, or 0 while there is none. */
  readonly course: number;
  /** The latest version in the student's record from each of their browsers. */
  readonly record: readonly { readonly device: string; readonly version: number }[];
  readonly answeredHand?: number;
  readonly exams: StudentExams;
  readonly grades: Grades;
  /** The ids of the complete ones. */
  readonly completed: readonly string[];
  readonly announcement?: Announcement;
}

export interface LiveStudent extends Member {
  readonly hasCluster: boolean;
  /** The latest run in the student's record. */
  readonly recorded?: RunSummary;
  /** Absent until the student's first report since the server started. */
  readonly status?: Status;
  /** Ms since that report. */
  readonly silence?: number;
}

/** Somebody asks to continue as a student who has joined before. */
export interface JoinRequest {
  readonly id: string;
  readonly name: string;
  readonly number: number;
  /** The ids of the students who they may be. */
  readonly candidates: readonly string[];
}

export interface ClassView {
  /** Changes whenever the server starts. */
  readonly startId: string;
  readonly requests: readonly JoinRequest[];
  readonly links: readonly string[];
  readonly students: readonly LiveStudent[];
  /** The number of the latest result, and the version of the latest entry of the gradebook. */
  readonly results: number;
  readonly entries: number;
  readonly isStorageFailing: boolean;
}

/** The code with which a line of the roster joins. It then becomes that student's credential. */
export interface PersonalInvitation {
  readonly name: string;
  readonly studentId: string;
  readonly code: string;
}

export const PERSONAL_CODE_LENGTH = 16;

export interface ReceivedResult {
  readonly number: number;
  readonly text: string;
  /** The page sent it because the student's score rose. */
  readonly isAutomatic: boolean;
}

export interface ReceivedEntry {
  readonly key: string;
  readonly value: string;
  readonly version: number;
}

export const HTTP_STATUS = {
  invalid: 400,
  'bad-name': 400,
  credential: 401,
  origin: 403,
  'other-student': 403,
  'class-full': 403,
  quota: 403,
  declined: 403,
  'not-open': 403,
  closed: 403,
  'no-sittings': 403,
  'not-released': 403,
  'needs-approval': 403,
  'start-code': 403,
  'joining-closed': 403,
  'sitting-full': 403,
  missing: 404,
  ended: 409,
  outdated: 409,
  'needs-id': 409,
  unlisted: 409,
  waiting: 409,
  drawing: 409,
  'no-paper': 409,
  'too-large': 413,
  rate: 429,
  'start-code-tries': 429,
  storage: 507,
} as const;

export type ServerRefusal = keyof typeof HTTP_STATUS;
export type ClassProblem = ServerRefusal | 'proxy-limit' | 'unreachable';

export class ClassError<Problem extends ClassProblem = ClassProblem> extends Error {
  constructor(readonly problem: Problem) {
    super(problem);
  }
}

/** A student's code as it is shown. */
export const groupedCode = ({ code }: Pick<Member, 'code'>): string => code.replace(/.{4}(?!$)/g, '$&-');
