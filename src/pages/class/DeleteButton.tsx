import { useState } from 'react';
import { useMessages } from '../messages';
import { Dialog } from '../shared/ui/Dialog';

/** Asks first, because deleted results can't be brought back. */
export function DeleteButton({ label, warning, onDelete }: { label: string; warning: string; onDelete: () => void }) {
  const { app } = useMessages();
  const [isConfirming, setConfirming] = useState(false);
  const close = () => setConfirming(false);
  const confirm = () => {
    close();
    onDelete();
  };
  return (
    <>
      <button type="button" className="button" onClick={() => setConfirming(true)}>
        {label}
      </button>
      {isConfirming && (
        <Dialog title={label} close={close}>
          <p>{warning}</p>
          <div className="dialog-buttons">
            <button type="button" className="button" data-autofocus onClick={close}>
              {app.cancel}
            </button>
            <button type="button" className="button primary" onClick={confirm}>
              {label}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
