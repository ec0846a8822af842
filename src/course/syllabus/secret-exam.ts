import { SET_FILE } from '../../drills/lab-files';
import { recover } from '../../kernel/expected-errors';
import type { LabFiles } from '../../lab/format/files';

/** Whether a lab draws its papers by a secret, so that only a class server may have its files. */
export const isSecretExam = (files: LabFiles): boolean =>
  recover(SyntaxError, false, () => Boolean(JSON.parse(files[SET_FILE] ?? 'null')?.secret));
