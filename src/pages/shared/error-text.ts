import { getMessages } from '../messages';
import { InaccessibleFileError } from './files/read-file';

/** An error as one line, for pages without the error dialog. */
export function errorText(error: unknown): string {
  if (error instanceof InaccessibleFileError) return `${error.path}: ${getMessages().trouble.defects.inaccessible}`;
  return error instanceof Error ? error.message : String(error);
}
