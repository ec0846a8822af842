import { submissionsInFile } from '../../classroom/roster/submissions';
import { listDroppedFiles } from '../shared/files/dropped-files';
import { addSubmissions, showFailure } from './state';
import { useView } from './view';

let unfinishedBatches = 0;

/** Whether some chosen or dropped files are in no table yet. */
export const isReadingFiles = (): boolean => unfinishedBatches > 0;

async function takeFiles(files: readonly (readonly [path: string, file: File])[]): Promise<void> {
  unfinishedBatches++;
  try {
    for (const [path, file] of files) await takeFile(path, file);
  } finally {
    unfinishedBatches--;
  }
}

async function takeFile(path: string, file: File): Promise<void> {
  const submissions = await submissionsInFile(path, file);
  // A student's work file has results of many labs.
  const isWorkFile = submissions.some(({ source }) => /\.quorate\b.*\/results\//.test(source));
  if (useView.getState() === 'lab' && !isWorkFile) addSubmissions(submissions);
  else {
    await (await import('./gradebook/filing')).fileResults(submissions);
    location.hash = '#gradebook';
  }
}

export const takeResults = (files: readonly File[]): void =>
  void takeFiles(files.map((file) => [file.webkitRelativePath || file.name, file])).catch(showFailure);

/** Dropped files are always results: the lab that grades them must never come from a student's folder. */
export const takeDropped = async (dropped: DataTransfer): Promise<void> =>
  takeFiles(await listDroppedFiles([...dropped.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile())));
