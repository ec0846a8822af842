import * as z from 'zod/mini';
import type { Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { LabRevision } from '../gradebook/kept-labs';

/** What the pages and the class server send each other about exams. Every time is the server's, in ms since 1970. */

export const EXAM_LIMITS = {
  minutes: 1_440,
  sittings: 100,
  /** How often one sitting may be opened. */
  branches: 500,
  /** The input of one sitting. */
  inputBytes: 20_000_000,
  /** Apart from a student's other requests, which must not use up what an exam needs. */
  inputRequestsPerMinute: 1_500,
  startCodeTriesPerMinute: 10,
} as const;

/** Made by the sender with `randomId`, so that a repeated request is recognised. */
export const requestId = z.string().check(z.regex(/^\w{1,40}$/));
export const whole = z.int().check(z.minimum(0));
export const shortText = z.string().check(z.maxLength(400));

/** The lab as the course had it when the sitting began. Without `files` or `code`, it is the built-in lab `id`. */
export interface Paper extends LabRevision {
  readonly tools?: ToolSetName;
}

export interface SittingEnd {
  readonly at: number;
  readonly by: 'student' | 'deadline' | 'instructor';
}

/** What a student may always know about their sitting. */
export interface SittingState {
  readonly id: string;
  readonly lab: string;
  /** Counts the student's sittings of this exam, from 1. */
  readonly number: number;
  readonly startedAt: number;
  /** With any extra time. */
  readonly deadline: number;
  /** The instructor may reopen a sitting, unless the student has ended it. */
  readonly end?: SittingEnd;
  /** Input arrived after the end, and doesn't count unless the instructor says so. */
  readonly hasLateInput: boolean;
}

export type StartRefusal = 'not-open' | 'closed' | 'no-sittings' | 'needs-approval';

export interface StudentExam {
  readonly lab: string;
  readonly title: Translated;
  /** The time for a new sitting, with any extra time. The closing time may cut it short. */
  readonly minutes: number;
  readonly opensAt?: number;
  readonly closesAt?: number;
  readonly sittingsAllowed: number;
  /** Oldest first. Only the last one can be running. */
  readonly sittings: readonly SittingState[];
  /** The student began it while the class ran on a release without sittings. That attempt goes on in their browser. */
  readonly isBegunEarlier: boolean;
  /** Why no new sitting can begin now. */
  readonly refusal?: StartRefusal;
  readonly needsStartCode?: boolean;
  readonly areReviewsReleased: boolean;
}

export interface StudentExams {
  readonly now: number;
  readonly exams: readonly StudentExam[];
}

/** Begins sitting `number`, or continues it if it is running. Each page that opens a sitting adds a branch to its input. */
export const openingSchema = z.object({
  lab: shortText,
  number: whole,
  branch: requestId,
  /** The branch to continue, instead of the one that counts. */
  parent: z.optional(requestId),
  startCode: z.optional(shortText),
  browser: z.optional(requestId),
});
export type Opening = z.infer<typeof openingSchema>;

/** All that is needed to replay a sitting. */
export interface SittingWork {
  readonly now: number;
  readonly sitting: SittingState;
  readonly paper: Paper;
  /** Draws the student's tasks, drill or values, in place of their name. It is 0 with a sealed paper, which is drawn already. */
  readonly seed: number;
  /** The release that drew the paper. */
  readonly release?: string;
  /** The server doesn't read them. */
  readonly entries: readonly unknown[];
}

/** What the instructor gets to print a student's paper. Drawn papers are drawn already, and have their solutions. */
export interface SatPaper {
  readonly paper: Paper;
  /** Gives the student's values. */
  readonly seed: number;
  readonly sitting: SittingState;
  /** Its deadline then says nothing about the time that it had. */
  readonly isReopened: boolean;
}

const originSchema = z.object({ parent: requestId, inherited: whole });
export type BranchOrigin = z.infer<typeof originSchema>;

export const inputSchema = z.object({
  branch: requestId,
  /** For a branch that a page made while the server was unreachable. */
  origin: z.optional(originSchema),
  /** The number of the first of `entries`. Numbers begin at 0 and include the entries that the branch inherited. */
  from: whole,
  entries: z.array(z.unknown()),
  /** The student finishes with these entries. */
  isFinal: z.optional(z.boolean()),
});
export type Input = z.infer<typeof inputSchema>;

export interface InputReceipt {
  readonly now: number;
  readonly sitting: SittingState;
  /** This many of the branch's entries are on the server's disk. */
  readonly received: number;
  /** A page that was opened later has sent input. This branch is still kept, but no longer counts. */
  readonly isSuperseded: boolean;
}
