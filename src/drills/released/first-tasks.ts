import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import { SET_FILE } from '../lab-files';
import { parseTaskCode } from '../tasks/code';
import { readExamSet } from '../tasks/exam-set';
import { parseExamCode } from '../tasks/link';

/** The release that brought the first edition of tasks. */
export const FIRST_TASK_RELEASE = '1.1.0';

/** Whether a task or paper is of the first edition, whose goals had another hash before 2.0.0. Throws LabError. */
export function isFirstEditionTask(files: LabFiles): boolean {
  const { id } = readLab(null, files);
  const drawn = SET_FILE in files ? readExamSet(files) : (parseTaskCode(id) ?? parseExamCode(id)?.plan);
  return drawn?.edition === 1;
}
