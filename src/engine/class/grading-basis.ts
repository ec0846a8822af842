import { RELEASE } from '../../kernel/release';
import { featuresOf } from '../../lab/format/features';
import { type LabFiles, labPrint } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { releasedRevisions } from '../../lab/format/released-revisions';
import { repeatedStarts } from '../../lab/format/repeated-start';
import { gradingDefinition, hasSameGrading, labRevision } from '../../lab/format/revision';
import { releaseOf } from '../replay/input-log';
import { type Result, sealed } from './result';

/** How the revision that a result names relates to the instructor's lab. */
export type GradingBasis =
  | { readonly kind: 'current' }
  /** Another revision of a course lab, whose definition is kept. `release` is one that had it. */
  | { readonly kind: 'released'; readonly release: string; readonly files: LabFiles }
  /** The definition is not known. A result from before 0.2.0 also lands here when only the lab's text was edited. */
  | { readonly kind: 'unknown' };

/** Every release that a result says it was worked on in, the earliest first. */
export const releasesOf = (result: Result): string[] => [...(result.run?.legs ?? []), result].map(releaseOf);

/** A result cannot bring its own goals: it can only name a definition that the instructor or the course has. */
export function gradingBasisOf(result: Result, files: LabFiles, courseFiles: LabFiles | null): GradingBasis {
  const names = (revision: string, print?: string) =>
    result.revision === undefined ? result.labPrint === print : result.revision === revision;
  const current = labRevision(files);
  if (names(current, labPrint(files))) return { kind: 'current' };
  const released = releasedRevisions(result.lab);
  const named = released.find(({ revision, print }) => names(revision, print));
  if (named?.revision === current) return { kind: 'current' };
  // An instructor who changed a course lab has made a lab of their own, and the course's goals do not apply to it.
  const isCourseLab =
    (courseFiles !== null && labRevision(courseFiles) === current) ||
    released.some(({ revision }) => revision === current);
  const release = releasesOf(result).find((claimed) => named?.releases.includes(claimed));
  return named && isCourseLab && release ? { kind: 'released', release, files: named.files } : { kind: 'unknown' };
}

/** The one of the instructor's `earlier` revisions, or the faulty student edition, that a result was made for, unless it was made for `files`. */
export function earlierRevisionOf(
  result: Result,
  files: LabFiles,
  earlier: readonly LabFiles[],
  courseFiles: LabFiles | null,
): LabFiles | undefined {
  const isKnownTo = (lab: LabFiles) => gradingBasisOf(result, lab, courseFiles).kind !== 'unknown';
  if (isKnownTo(files)) return undefined;
  return earlier.find(isKnownTo) ?? repeatedRevisionOf(result, [files, ...earlier], courseFiles);
}

function repeatedRevisionOf(result: Result, labs: LabFiles[], courseFiles: LabFiles | null): LabFiles | undefined {
  const isAccepted = (revision: string) =>
    labs.some((lab) => gradingBasisOf({ ...result, revision }, lab, courseFiles).kind === 'released');
  const released = releasedRevisions(result.lab).filter(({ revision }) => isAccepted(revision));
  return [...labs, ...released.map(({ files }) => files)]
    .flatMap(repeatedStarts)
    .find((lab) => labRevision(lab) === result.revision);
}

/**
 * Work that went on through an update of a course lab was done for two revisions, and its result names only one of them.
 * Returns the result as it would be for the other.
 */
export function forOtherRevision(result: Result, files: LabFiles, courseFiles: LabFiles | null): Result | undefined {
  const releases = releasesOf(result);
  const isUpdated = releases[0] !== releases.at(-1) && result.run?.start.lab === result.lab;
  if (!isUpdated || !courseFiles || sealed(result).seal !== result.seal) return undefined;

  const released = releasedRevisions(result.lab);
  const labOf = (release = '') =>
    release === RELEASE ? courseFiles : released.findLast((each) => each.releases.includes(release))?.files;
  const labs = [labOf(releases[0]), labOf(releases.at(-1))].filter((lab) => lab !== undefined);
  const isNamed = (lab: LabFiles) => labRevision(lab) === result.revision;
  const other = labs.find((lab) => !isNamed(lab));
  if (!other || !labs.some(isNamed)) return undefined;

  const goals = readLab(null, other).goals.map(({ id }) => id);
  const verdicts = Object.fromEntries(Object.entries(result.verdicts).filter(([goal]) => goals.includes(goal)));
  const restated = sealed({ ...result, revision: labRevision(other), verdicts });
  return gradingBasisOf(restated, files, courseFiles).kind === 'unknown' ? undefined : restated;
}

const hasPromises = (files: LabFiles) => featuresOf(gradingDefinition(files).lab).promises;

function pointsOf(files: LabFiles): string {
  const { goals, exam } = readLab(null, files);
  const examPoints = exam.reduce((sum, { weight }) => sum + (weight ?? 0), 0);
  return JSON.stringify([goals.map(({ id, level, weight }) => [id, level, weight]), examPoints]);
}

/**
 * Whether a released revision of a course lab has today's goals, so that its results need no warning. That is so if only the
 * start was corrected, or if the lab has since been restated with promises, for the same goals and points.
 */
export function asksTheSame(files: LabFiles, released: LabFiles): boolean {
  if (hasSameGrading(files, released)) return true;
  const revisions = releasedRevisions(gradingDefinition(files).lab.id ?? '').map((revision) => revision.files);
  const before = revisions.findLast((each) => !hasPromises(each));
  const restated = [...revisions, files].find(hasPromises);
  if (!before || !restated) return false;
  return hasSameGrading(before, released) && hasSameGrading(restated, files) && pointsOf(released) === pointsOf(files);
}
