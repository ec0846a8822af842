import { stringify } from 'yaml';
import type { LabFiles } from '../../lab/format/files';
import { studentEdition } from '../../lab/format/student-edition';
import { inOwnLab, ownLabsOf, syllabusFiles } from './files';
import { parseSyllabus } from './read';
import { isWithheldLab } from './withheld-lab';

/** A course to hand out: without the author's comments, the labs' solutions, and labs that no day lists. Throws LabError. */
export function syllabusForStudents(files: LabFiles): LabFiles {
  const { file } = parseSyllabus(files);
  const listed = file.days.flatMap(({ activities }) =>
    activities.flatMap((entry) => ('lab' in entry ? entry.lab : [])),
  );
  const labs = [...ownLabsOf(files)]
    .filter(([name]) => listed.includes(name))
    .map(([name, lab]) => [name, isWithheldLab(lab) ? lab : inOwnLab(name, () => studentEdition(lab))] as const);
  return syllabusFiles(stringify(file), new Map(labs));
}
