import { SET_FILE, TASK_KEY } from '../../drills/lab-files';
import { labOfStudent } from '../../drills/student-lab';
import { isBefore } from '../../kernel/release';
import type { LabFiles } from '../../lab/format/files';
import { labRevision, startPrint } from '../../lab/format/revision';
import type { PastLab } from './legacy';

/** The reader for work in a drill, task or paper of an earlier release. It gives today's goals on the start that the work began in. */

/** The hashes by which work names its lab. Work from before 1.1.0 has no `setup`. */
export interface LabHashes {
  readonly revision?: string;
  readonly setup?: string;
}

const FIRST_RELEASE_WITH_LABELS = '2.0.0';

const releasedDrills = async (files: LabFiles, seed?: number) =>
  (await import('../../drills/released/revisions')).releasedDrills(files, seed);

/** What an earlier release drew from `files` under these hashes; of a set, for the student with this seed. Throws LabError. */
export async function pastDrawOf(files: LabFiles, hashes: LabHashes, seed?: number): Promise<PastLab | undefined> {
  if (TASK_KEY in files) return pastTaskOf(files, hashes, seed);

  // A sitting's result is made when it is graded, so it names today's goals on the earlier start.
  for (const { release, revision, files: own } of await releasedDrills(files, seed))
    if (revision === hashes.revision || labRevision(own) === hashes.revision) return { release, files: own };
  return undefined;
}

/** A link still draws a task's start, and every such work has recorded that start's hash. */
async function pastTaskOf(files: LabFiles, { setup }: LabHashes, seed?: number): Promise<PastLab | undefined> {
  const { FIRST_TASK_RELEASE, isFirstEditionTask } = await import('../../drills/released/first-tasks');
  if (!isFirstEditionTask(files)) return undefined;

  const own = await labOfStudent(files, seed);
  return startPrint(own) === setup ? { release: FIRST_TASK_RELEASE, files: own } : undefined;
}

/** A student's paper, on the start that it had in the release in which their sitting began. Throws LabError. */
export async function paperBegunIn(release: string, files: LabFiles, seed: number): Promise<LabFiles> {
  if (SET_FILE in files && isBefore(release, FIRST_RELEASE_WITH_LABELS)) {
    // Class servers came after the last earlier change to a drill's start.
    const [latest] = await releasedDrills(files, seed);
    if (latest) return latest.files;
  }
  return labOfStudent(files, seed);
}
