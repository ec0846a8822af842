import { SITTING_NOT_COPIED } from '../../../lab/format/sitting-key';
import { getMessages } from '../../messages';
import { InaccessibleFileError } from '../files/read-file';
import { sessionActions } from './session';

/** Shows an error in the error dialog. */
export function showError(error: unknown): void {
  if (error instanceof InaccessibleFileError) {
    sessionActions.showTrouble({ kind: 'import', defect: 'inaccessible', message: '', detail: error.path });
    return;
  }
  const message = error instanceof Error ? error.message : String(error);
  if (message === SITTING_NOT_COPIED) sessionActions.showNotice(() => getMessages().app.sittingNotCopied);
  else sessionActions.showTrouble({ kind: 'failure', message, detail: '' });
}
