import { stringify } from 'yaml';
import type { LabFiles } from '../../lab/format/files';
import { studentEdition } from '../../lab/format/student-edition';
import { inOwnLab, ownLabsOf, syllabusFiles } from './files';
import { parseSyllabus, summaryOf } from './read';
import { isSecretExam } from './secret-exam';
import { isWithheldLab, withheldLab } from './withheld-lab';

/** A course to hand out: without the author's comments, the labs' solutions, and labs that no day lists. Throws LabError. */
export const syllabusForStudents = (files: LabFiles): LabFiles =>
  editionOf(files, (lab) => (isSecretExam(lab) ? withheldLab(summaryOf(lab)) : studentEdition(lab)));

/** The same for a class server, which needs the secret exams, and withholds them itself. Throws LabError. */
export const syllabusForServer = (files: LabFiles): LabFiles => editionOf(files, studentEdition);

function editionOf(files: LabFiles, editionOfLab: (lab: LabFiles) => LabFiles): LabFiles {
  const { file } = parseSyllabus(files);
  const listed = file.days.flatMap(({ activities }) =>
    activities.flatMap((entry) => ('lab' in entry ? entry.lab : [])),
  );
  const labs = [...ownLabsOf(files)]
    .filter(([name]) => listed.includes(name))
    .map(([name, lab]) => [name, isWithheldLab(lab) ? lab : inOwnLab(name, () => editionOfLab(lab))] as const);
  return syllabusFiles(stringify(file), new Map(labs));
}
