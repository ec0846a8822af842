import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { closeConfirmation, useConfirmation } from '../../shared/state/confirmation';
import { Dialog } from '../../shared/ui/Dialog';

/** Asks for confirmation before the lab is reset. */
export function ResetDialog() {
  const t = useMessages();
  const pending = useConfirmation((state) => state.pending);
  if (pending === null) return null;
  return (
    <Dialog title={t.undo.reset} close={closeConfirmation}>
      <p>{t.undo.resetQuestion}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={closeConfirmation}>
          {t.app.cancel}
        </button>
        <button
          type="button"
          className="button primary"
          onClick={() => {
            closeConfirmation();
            act.reset();
          }}
        >
          {t.undo.reset}
        </button>
      </div>
    </Dialog>
  );
}
