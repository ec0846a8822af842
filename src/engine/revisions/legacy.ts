import { ANSWER_KEY } from '../../drills/lab-files';
import { withoutLabels } from '../../drills/released/without-labels';
import { isBefore, RELEASE } from '../../kernel/release';
import { type LabFiles, labPrint } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { hasSameGoal, hasSameStart, labRevision } from '../../lab/format/revision';
import type { Result } from '../class/result';
import { entriesOf, type Run } from '../class/run';
import { releaseOf } from '../replay/input-log';
import { asBegun } from './first-format';

/** The adapter for work of earlier releases. It finds the labs that such work refers to, and rewrites nothing. */

export interface PastLab {
  readonly files: LabFiles;
  /** A release whose course had this lab. */
  readonly release?: string;
  /** The lab that the work really began in, if that is not `files`. */
  readonly start?: LabFiles;
}

/** Before it, a result was not scored by the labs of later releases. */
const FIRST_RELEASE_WITH_CORRECTIONS = '1.1.0';

const releasedLabs = async (id: string) => (await import('../../lab/format/released-revisions')).releasedRevisions(id);

/** Every release that a result says it was worked on in, the earliest first. */
export const releasesOf = (result: Result): string[] => [...(result.run?.legs ?? []), result].map(releaseOf);

/** The earliest that is not this one, among those and the releases of the earlier steps. */
export const otherReleaseOf = (result: Result): string | undefined =>
  [...(result.run?.start.earlier ?? []).map(releaseOf), ...releasesOf(result)].find((release) => release !== RELEASE);

/** The built-in lab that a run began in, if an earlier release began it. */
export async function releasedLabOf({ start: { lab }, legs: [first] }: Run): Promise<LabFiles | undefined> {
  const release = releaseOf(first ?? {});
  if (lab === null || lab.includes('@') || release === RELEASE) return undefined;
  return (await releasedLabs(lab)).findLast(({ releases }) => releases.includes(release))?.files;
}

/** Results from before 0.2.0 name no revision, only the fingerprint of their lab's folder. */
export async function revisionByPrint(result: Result, labs: readonly LabFiles[]): Promise<string | undefined> {
  const own = labs.find((files) => labPrint(files) === result.labPrint);
  if (own) return labRevision(own);
  return (await releasedLabs(result.lab)).find(({ print }) => print === result.labPrint)?.revision;
}

/** The form of the lab `files` that an earlier release handed out as `revision`. Throws LabError. */
export async function pastFormOf(
  files: LabFiles,
  revision: string,
  result: Result,
  builtIn: LabFiles | null,
): Promise<PastLab | undefined> {
  const released = await releasedLabs(result.lab);
  // An instructor who changed a built-in lab has made a lab of their own, and the course's goals do not apply to it.
  const isBuiltIn = [builtIn && labRevision(builtIn), ...released.map((each) => each.revision)].includes(
    labRevision(files),
  );
  const forms = (isBuiltIn ? released : []).flatMap((each) => {
    const release = releasesOf(result).find((claimed) => each.releases.includes(claimed));
    return release ? { files: each.files, release } : [];
  });

  for (const form of [{ files }, ...forms]) {
    const start = startsOf(asBegun(form.files, result.run)).find((lab) => labRevision(lab) === revision);
    if (start) return { ...form, start };
  }
  return undefined;
}

/** The forms of a built-in lab that have scored work of `release` since. With `from`, only those of that release or later. */
export async function releasedSince(
  id: string,
  release: string,
  from = FIRST_RELEASE_WITH_CORRECTIONS,
): Promise<PastLab[]> {
  return (await releasedLabs(id)).flatMap(({ files, releases }) => {
    const later = releases.find((each) => !isBefore(each, release) && !isBefore(each, from));
    return later ? { files, release: later } : [];
  });
}

/**
 * A lab, and the starts that students got for it up to 0.13.0. A student edition then repeated each line of `before.sh` that has
 * a prompt such as `node1-3#`, once for each machine. Throws LabError.
 */
export function startsOf(files: LabFiles): LabFiles[] {
  // Editions were made of editions: by the author, by the course that handed the lab out, and by the student's page.
  const once = withRepeatedLines(files);
  if (hasSameStart(once, files)) return [files];

  const twice = withRepeatedLines(once);
  return [files, once, twice, withRepeatedLines(twice)];
}

function withRepeatedLines(files: LabFiles): LabFiles {
  const { before } = readLab(null, files);
  if (!before) return files;

  const lines = (files['before.sh'] ?? '').split('\n');
  const repeated = before.steps.flatMap(({ line, command }) =>
    lines.slice(line - 1, line - 1 + command.split('\n').length),
  );
  return { ...files, 'before.sh': repeated.join('\n') };
}

/** Whether two labs were meant to begin alike. An old link still opens after the corrected one, so either may be the older. */
export function sharesStart(a: LabFiles, b: LabFiles): boolean {
  const includes = (files: LabFiles, other: LabFiles) => startsOf(files).some((start) => hasSameStart(start, other));
  const areSameDrill = () => ANSWER_KEY in a && ANSWER_KEY in b && hasSameStart(withoutLabels(a), withoutLabels(b));
  return hasSameStart(a, b) || includes(a, b) || includes(b, a) || areSameDrill();
}

/** Whether a run's world counts a goal as met that was latched before an update changed it. */
export function hasOutdatedLatch({ legs }: Run, original: LabFiles, current: LabFiles): boolean {
  return legs
    .filter((leg) => releaseOf(leg) !== RELEASE)
    .flatMap(entriesOf)
    .some(({ deed }) => deed.kind === 'reached' && deed.goals.some((goal) => !hasSameGoal(original, current, goal)));
}
