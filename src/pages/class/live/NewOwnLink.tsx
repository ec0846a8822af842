import { useState } from 'react';
import { create } from 'zustand';
import { useMessages } from '../../messages';
import { copyText } from '../../shared/terminals/clipboard';
import { Dialog } from '../../shared/ui/Dialog';
import { accessMessages } from './access-messages';
import { IS_SECRET_NEW, SECRET } from './secret';

/** Outside the component, so that returning to the view doesn't show the secret again. */
const useIsOpen = create<boolean>()(() => IS_SECRET_NEW);

/** Shows the instructor's link once after it was replaced, since the one that the server printed no longer works. */
export function NewOwnLink() {
  const words = useMessages(accessMessages);
  const { app } = useMessages();
  const isOpen = useIsOpen();
  const [isCopied, setCopied] = useState(false);
  if (!isOpen) return null;

  const link = new URL(`#secret=${SECRET}`, location.href).href;

  return (
    <Dialog title={words.ownLink} className="new-links" close={() => useIsOpen.setState(false)}>
      <p>{words.aboutOwnLink}</p>
      <code>{link}</code>
      <div className="dialog-buttons">
        <button type="button" className="button primary" onClick={async () => setCopied(await copyText(link))}>
          {isCopied ? app.copied : app.copy}
        </button>
      </div>
    </Dialog>
  );
}
