import * as z from 'zod/mini';
import { requestId, type SittingEnd, type SittingState, shortText, whole } from './protocol';

/** What one page added to a sitting's input. Its counts include the entries that it inherited. */
const branchSchema = z.object({
  id: requestId,
  openedAt: whole,
  browser: z.optional(requestId),
  /** Its page was reloaded while the server was unreachable. */
  isResumed: z.optional(z.boolean()),
  /** The student finished on its page, but the server heard of that only after the end. */
  isFinishedLate: z.optional(z.boolean()),
  parent: z.optional(requestId),
  inherited: whole,
  onTime: whole,
  length: whole,
  lastInputAt: whole,
});
export type Branch = z.infer<typeof branchSchema>;

/** The first `length` entries of a branch. */
const versionSchema = z.object({ branch: requestId, length: whole });
export type Version = z.infer<typeof versionSchema>;

/** A sitting as the class file keeps it, apart from its input. */
export const sittingSchema = z.object({
  id: requestId,
  student: shortText,
  /** As the student joined. It stays when they are removed from the class. */
  name: shortText,
  lab: shortText,
  number: whole,
  /** The paper's digest. */
  paper: shortText,
  seed: whole,
  /** Its pages get the sealed edition. Those of a sitting that began in 1.2.0 draw the paper themselves. */
  isSealed: z.optional(z.boolean()),
  /** The server's, when it began. Sittings up to 1.4.0 have none. */
  release: z.optional(shortText),
  startedAt: whole,
  deadline: whole,
  /** Its deadline no longer follows from the exam's settings. */
  isReopened: z.optional(z.boolean()),
  /** It went on from input that had arrived after its earlier end. */
  continuesLateInput: z.optional(z.boolean()),
  stopped: z.optional(z.object({ at: whole, by: z.enum(['student', 'instructor']) })),
  /** The other students who were signed in at one of its browsers while it ran. */
  otherNames: z.optional(z.array(shortText)),
  /** The student first used their personal invitation after it began. The browser is known once it has reported. */
  laterInvitation: z.optional(z.object({ browser: z.optional(requestId) })),
  /** A later one outranks an earlier one. */
  branches: z.array(branchSchema),
  /** The instructor's choice of what is graded. */
  chosen: z.optional(versionSchema),
  inputBytes: whole,
});
export type Sitting = z.infer<typeof sittingSchema>;

/** It follows from the clock, so neither a page nor the server has to be running at the deadline. */
export function endOf({ stopped, deadline }: Sitting, now: number): SittingEnd | undefined {
  return stopped ?? (now >= deadline ? { at: deadline, by: 'deadline' } : undefined);
}

/** A page that was opened but sent nothing in time displaces no other. */
const leadingIndex = ({ branches }: Sitting) => branches.findLastIndex(({ onTime, inherited }) => onTime > inherited);

export const isSuperseded = (sitting: Sitting, branch: string): boolean =>
  sitting.branches.findIndex(({ id }) => id === branch) < leadingIndex(sitting);

/** What arrived in time from the page that was opened last. */
function usualVersion(sitting: Sitting): Version {
  const branch = sitting.branches[Math.max(0, leadingIndex(sitting))];
  return { branch: branch?.id ?? '', length: branch?.onTime ?? 0 };
}

export const countedVersion = (sitting: Sitting): Version => sitting.chosen ?? usualVersion(sitting);

/** Whether the work that a reopening would continue is finished already. */
export function isFinishedLate({ branches, stopped }: Sitting): boolean {
  const latest = branches.findLast(({ length, inherited }) => length > inherited) ?? branches[0];
  return stopped?.by !== 'student' && latest?.isFinishedLate === true;
}

export const isSameVersion = (a: Version, b: Version): boolean => a.branch === b.branch && a.length === b.length;

export interface ListedVersion extends Version {
  readonly isLate: boolean;
  /** A page that was opened later went on without this input. */
  readonly isSuperseded: boolean;
}

/** What the instructor can choose to grade. Together, these have all of a sitting's input. */
export function versionsOf(sitting: Sitting): ListedVersion[] {
  const { branches } = sitting;
  const required = [usualVersion(sitting), countedVersion(sitting)];

  return branches.flatMap(({ id, inherited, onTime, length: total }) => {
    const isContinued = (length: number) =>
      branches.some((child) => child.parent === id && child.inherited >= length && child.length > child.inherited);
    const lengths = new Set([
      ...required.flatMap(({ branch, length }) => (branch === id ? length : [])),
      ...[onTime, total].filter((length) => length > inherited && !isContinued(length)),
    ]);

    return [...lengths]
      .sort((a, b) => a - b)
      .map((length) => ({ branch: id, length, isLate: length > onTime, isSuperseded: isSuperseded(sitting, id) }));
  });
}

export function stateOf(sitting: Sitting, now: number): SittingState {
  const { id, lab, number, startedAt, deadline } = sitting;
  const counted = countedVersion(sitting);
  const hasLateInput = versionsOf(sitting).some((version) => version.isLate && !isSameVersion(version, counted));
  return { id, lab, number, startedAt, deadline, end: endOf(sitting, now), hasLateInput };
}
