import { ANSWER_KEY, SET_FILE, TASK_KEY } from '../../drills/lab-files';
import { labOfStudent } from '../../drills/student-lab';
import type { LabFiles } from '../../lab/format/files';
import { hasSameStart, labRevision, startPrint } from '../../lab/format/revision';
import { studentSeed } from '../../lab/format/variables';
import type { Result } from '../class/result';
import { courseLabFiles } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { pastDrawOf } from './drawn-labs';
import { asBegun } from './first-format';
import { type PastLab, pastFormOf, releasedLabOf, releasedSince, revisionByPrint } from './legacy';
import { findStart } from './own-start';

/** Maps the hashes in a result to labs. A result cannot bring its own goals: it can only name a lab that the grader has. */

/** What a class has handed out of one lab. */
export interface LabHistory<Definition = LabFiles> {
  readonly revisions: readonly {
    readonly name: string;
    readonly files: Definition;
    /** The names of the revisions that were handed out before it. */
    readonly corrects: readonly string[];
  }[];
  /** The names of the revisions that a past regrade has set aside. Absent if there was none. */
  readonly withdrawn?: readonly string[];
  /** The release in which the present regrade was asked for. */
  readonly regradedIn?: string;
}

/** Reads the built-in labs in a history, which it has by their ids. */
export async function withFiles(
  history: LabHistory<LabFiles | string>,
  read: (lab: LabFiles | string) => Promise<LabFiles>,
): Promise<LabHistory> {
  const revisions = history.revisions.map(async (revision) => ({ ...revision, files: await read(revision.files) }));
  return { ...history, revisions: await Promise.all(revisions) };
}

export interface Revision extends PastLab {
  readonly hash: string;
  /** Its name in the class's history. */
  readonly name?: string;
}

/** The revisions that concern one attempt. Those that are absent are unknown to the grader. */
export interface Lineage {
  readonly current: Revision;
  /** The one that the attempt began in. */
  readonly first?: Revision;
  /** The one that the result's verdicts refer to. */
  readonly named?: Revision;
  /** Those that were handed out after the attempt's first, beginning with the current one. */
  readonly corrections: readonly Revision[];
  /** Those of a built-in lab that the present regrade doesn't withdraw, because they were current then or later. */
  readonly sinceRegrade?: readonly Revision[];
  /** A lab with the attempt's start. */
  readonly start?: LabFiles;
  /** Of a drill set: the seed that drew the student's drill. */
  readonly drawnBy?: number;
}

const revisionOf = <Lab extends PastLab>(lab: Lab) => ({ ...lab, hash: labRevision(lab.files) });

/** `files` is the lab as it is now. Throws LabError. */
export async function lineageOf(result: Result, files: LabFiles, stage: Stage, history?: LabHistory): Promise<Lineage> {
  const kept = (history?.revisions ?? []).map(revisionOf);
  if (SET_FILE in files) return setLineageOf(result, files);

  // An instructor may have corrected a single drill or task like any other lab.
  const isCorrected = kept.some(
    ({ hash }) => hash !== labRevision(files) && hash === (result.run?.start.revision ?? result.revision),
  );
  const drawn =
    (ANSWER_KEY in files || TASK_KEY in files) && !isCorrected ? await drawnLineageOf(result, files) : undefined;
  if (drawn?.named) return drawn;

  const current = revisionOf({ files, name: kept.find(({ hash }) => hash === labRevision(files))?.name });
  const known = [current, ...kept];
  const labs = known.map((each) => each.files);
  const find = async (hash?: string): Promise<Revision | undefined> => {
    const found = known.find((each) => each.hash === hash);
    if (found || hash === undefined) return found;

    const builtIn = await courseLabFiles(stage, result.lab);
    for (const each of known) {
      const past = await pastFormOf(each.files, hash, result, builtIn);
      if (past) return revisionOf({ ...past, name: each.name });
    }
    return undefined;
  };

  const { run } = result;
  const named = await find(result.revision ?? (await revisionByPrint(result, labs)));
  const released = run && (await releasedLabOf(run));
  const firstHash = released ? labRevision(released) : run?.start.revision;
  const first = firstHash === undefined ? named : await find(firstHash);

  const origin = first ?? named;
  const later = kept.filter(({ corrects }) => !origin || corrects.includes(origin.name ?? ''));
  const updatesFrom = async (release?: string) => {
    const labs = origin?.release ? await releasedSince(result.lab, origin.release, release) : [];
    return labs.map((lab) => revisionOf({ ...lab, name: origin?.name }));
  };
  // Two labs may have one start's hash, if only one of them states its format.
  const starts = [...(origin ? [origin.files] : []), ...labs].map((lab) => asBegun(lab, run));
  const start = findStart(run?.start.setup, starts) ?? origin?.start ?? origin?.files;
  const regradedIn = origin?.name === current.name ? history?.regradedIn : undefined;
  return {
    current,
    first,
    named,
    corrections: [current, ...later, ...(await updatesFrom())],
    sinceRegrade: regradedIn ? await updatesFrom(regradedIn) : [],
    start: start && asBegun(start, run),
  };
}

async function setLineageOf(result: Result, files: LabFiles): Promise<Lineage> {
  const bySeed = await drawnLineageOf(result, files, result.run?.start.seed);
  if (bySeed.named) return bySeed;

  // Whoever opened a set without a name has worked on the set's own drill.
  const unnamed = await drawnLineageOf(result, files);
  if (unnamed.named) return unnamed;

  // Up to 1.0.0, starting over after a reload gave the student's drill a random seed.
  const byName = await drawnLineageOf(result, files, studentSeed(result.name));
  return byName.named ? byName : bySeed;
}

async function drawnLineageOf({ revision, run }: Result, files: LabFiles, drawnBy?: number): Promise<Lineage> {
  const current = revisionOf({ files: await labOfStudent(files, drawnBy) });
  const setup = run?.start.setup;
  const find = async (hash?: string) => {
    const own = hash === current.hash ? current : await pastDrawOf(files, { revision: hash, setup }, drawnBy);
    return own && revisionOf(own);
  };

  const named = await find(revision);
  if (!named) return { current, corrections: [current], drawnBy };

  // Work that went on after an update names today's revision, and keeps its earlier start.
  const first = (await find(run?.start.revision ?? revision)) ?? named;
  const start = startPrint(current.files) === setup ? current.files : first.files;
  // A drill's goals are made for its start.
  return { current, first, named, corrections: hasSameStart(start, current.files) ? [current] : [], start, drawnBy };
}
