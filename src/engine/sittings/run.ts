import * as z from 'zod/mini';
import { recover } from '../../kernel/expected-errors';
import { RELEASE } from '../../kernel/release';
import { toolsField } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { labRevision, startPrint } from '../../lab/format/revision';
import { sittingKey } from '../../lab/format/sitting-key';
import type { ToolSetName } from '../../world/tool-set';
import { momentOf, type Run, runOf, runSchema } from '../class/run';
import { branchesOf, type Entry, type Moment, releaseOf, type Start } from '../replay/input-log';
import { foldJournal, type JournalEntry } from '../replay/journal';
import { paperBegunIn } from '../revisions/drawn-labs';

/** The journal ends with the student's last action. Their cluster ran on, and may have needed that time. */
const RUN_ON_MS = 300_000;

/** As much as folding needs. The run's own schema checks the rest. */
const journalSchema = z.array(
  z.object({
    branch: z.int(),
    begins: z.optional(z.object({ root: z.optional(z.strictObject({ start: z.object({}) })) })),
    kept: z.int(),
    input: z.array(z.object({ deed: z.object({}) })),
    end: z.object({}),
  }),
);

export interface SittingInput {
  readonly id: string;
  readonly seed: number;
  /** The course's. */
  readonly tools?: ToolSetName;
  /** The server's, when the sitting began. */
  readonly release?: string;
  readonly entries: readonly unknown[];
}

/** The release in which a sitting began. A student could write any into the journal, so the server's record comes first. */
export function firstReleaseOf({ release, entries }: Pick<SittingInput, 'release' | 'entries'>): string {
  if (release) return release;

  const log = logOf(entries);
  return log ? releaseOf(branchesOf(log)[0]) : RELEASE;
}

/** The student's own paper of the exam `files`. Throws LabError. */
export const sittingPaper = (sitting: Omit<SittingInput, 'id'>, files: LabFiles) =>
  paperBegunIn(firstReleaseOf(sitting), files, sitting.seed);

/** `paper` is the student's own. Throws LabError. */
export function sittingStart(sitting: SittingInput, paper: LabFiles): Start {
  const { id, world, tools = sitting.tools } = readLab(null, paper);
  return {
    lab: sittingKey(id, sitting.id),
    world,
    seed: sitting.seed,
    ...toolsField(tools),
    revision: labRevision(paper),
    setup: startPrint(paper),
  };
}

/** Null if the journal is empty or damaged. */
export function logOf(entries: readonly unknown[]): Moment | null {
  if (!z.safeParse(journalSchema, entries).success) return null;
  return recover(RangeError, null, () => foldJournal(entries as readonly JournalEntry[]));
}

/** The run of a journal on the server's `start`, whichever the page has named. Null if the journal is damaged. */
export function sittingRun(entries: readonly unknown[], start: Start): Run | null {
  if (entries.length === 0)
    return { start, legs: [{ release: RELEASE, log: [[0, { kind: 'language', language: 'en' }]], time: 0 }] };

  const log = logOf(entries);
  const run = log && recover(RangeError, null, () => runOf(log));
  return run && z.safeParse(runSchema, run).success ? { ...run, start } : null;
}

/** Adds the finish that a deadline or the instructor has made. After `lab finish` it changes nothing. */
export function finished(run: Run): Run {
  const { branch, time, cues } = momentOf(run);
  if (branch.entries.some(({ deed }) => deed.kind === 'finish')) return run;

  const finish: Entry = { time: time + RUN_ON_MS, cues, deed: { kind: 'finish' } };
  const entries = [...branch.entries, finish];
  return runOf({ branch: { ...branch, entries }, entries: entries.length, time: finish.time }) as Run;
}
