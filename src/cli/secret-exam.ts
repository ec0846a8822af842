import { isSecretExam } from '../course/syllabus/secret-exam';
import type { LabFiles } from '../lab/format/files';
import { CliError } from './cli-error';

/** Call it before making anything for students. Even a student edition has the secret that draws the papers. */
export function refuseSecretExam(files: LabFiles): void {
  if (isSecretExam(files))
    throw new CliError(
      "this exam's files contain the secret that draws its papers, so students can take it only on a class server (quorate serve --class). For a zip of your own, use lab pack --no-student-edition",
    );
}
