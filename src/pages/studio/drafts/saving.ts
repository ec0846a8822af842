import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { textAt, uniqueId } from '../../../authoring/lab-yaml';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import type { LabFiles } from '../../../lab/format/files';
import { packZip } from '../../../lab/format/pack';
import { studentEdition } from '../../../lab/format/student-edition';
import { getMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { requireReadyLab } from '../exercise/readiness';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import { titleOf } from '../scenario/steps';
import { useDraft } from './draft';

const idOf = (files: LabFiles) => uniqueId(textAt(files['lab.yaml'], 'id') ?? '', []);

/** Unlike the lab, its source can be saved while questions are open. */
export function saveExercise(): void {
  download(EXERCISE_FILE, useDraft.getState().files[EXERCISE_FILE] ?? '', 'text/markdown');
}

function downloadZip(files: LabFiles, suffix: string): void {
  // A scenario's id is random.
  const { steps } = useDraft.getState();
  const title = steps && titleOf(steps, useSettings.getState().language).match(/[\p{L}\p{N}]+/gu);
  download(`${title?.join('-') ?? idOf(files)}-${suffix}.zip`, new Uint8Array(packZip(files)), 'application/zip');
}

/** The author's own copy. */
export async function saveZip(): Promise<void> {
  if (requireReadyLab()) downloadZip(useDraft.getState().files, 'with-solutions');
}

/** Throws LabError while the lab can't be read. */
export async function saveStudentZip(): Promise<void> {
  if (!requireReadyLab()) return;

  const { files } = useDraft.getState();
  if (isSecretExam(files)) showErrorNotice(getMessages(studioMessages).linkSecretExam);
  else downloadZip(studentEdition(files), 'student');
}
