import type { GradebookBackup } from '../../classroom/gradebook/backup';
import type { Entries } from '../../classroom/gradebook/entries';
import { currentLab, historyOf, isRegraded } from '../../classroom/gradebook/kept-labs';
import { type Basis, basisFor } from '../../classroom/grades/basis';
import type { Summary, Syllabus } from '../../course/syllabus/model';
import { pointsOf } from '../../engine/class/check';
import { withFiles } from '../../engine/revisions/registry';
import type { Catalogue } from '../../lab/catalogue';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import type { Task } from './graders';

/** How a class's results for one lab are graded. */
export interface LabGrading extends Summary {
  readonly task: Omit<Task, 'text'>;
  readonly basis: Basis;
}

interface GradedClass {
  readonly entries: Entries;
  readonly course: Syllabus | null;
  readonly catalogue: Catalogue;
}

const hasResults = (catalogue: Catalogue, id: string): boolean =>
  catalogue.has(id) &&
  !catalogue.steppedLabs.some((lab) => lab.id === id) &&
  !catalogue.parts.some((part) => part.id === id && part.kind === 'slides');

/** Undefined if nobody has given us the lab. What the entries say comes before a backup's `table`. Throws LabError. */
export async function labGrading(
  id: string,
  { entries, course, catalogue }: GradedClass,
  table?: GradebookBackup['labs'][number],
): Promise<LabGrading | undefined> {
  const lab = (await currentLab(entries, course, id)) ?? table?.lab ?? id;
  if (lab === id && !hasResults(catalogue, id)) return undefined;

  const filesOf = async (each: string | LabFiles) => (typeof each === 'string' ? catalogue.files(each) : each);
  const files = await filesOf(lab);
  const regrade = isRegraded(entries, id) ?? table?.regrade ?? false;
  return {
    id,
    title: readLab(null, files).title,
    task: { files, regrade, history: await withFiles(await historyOf(entries, id), filesOf) },
    basis: basisFor(
      entries,
      { id, files, points: pointsOf(files), revision: labRevision(files), isCourse: typeof lab === 'string' },
      regrade,
    ),
  };
}
