import { useState } from 'react';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { closeConfirmation } from '../../shared/state/confirmation';
import { engine } from '../../shared/state/engine';
import { prepareWorld } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { chooseTools } from '../../shared/state/tool-choice';
import { ToolSwitch } from '../../shared/tools/ToolSwitch';
import { Dialog } from '../../shared/ui/Dialog';
import { usePart } from '../stepped/use-part';

/** Asks for confirmation before the lab is reset, and with which tool set it begins again. */
export function ResetDialog() {
  const t = useMessages();
  const inUse = useSession(({ view }) => view.tools);
  const hasChoice = useSession(
    ({ view: { world, labs, labId } }) =>
      !world.startsWith(REHEARSAL_PREFIX) && labs.find(({ id }) => id === labId)?.tools === undefined,
  );
  // Such a part begins on machines that have their tools already.
  const isLaterPart = (usePart()?.position ?? 0) > 0;
  const [tools, setTools] = useState(inUse);
  const reset = () => {
    closeConfirmation();
    if (tools !== inUse) chooseTools(tools);
    prepareWorld(() => engine().ask('reset', { tools })).catch(showError);
  };
  return (
    <Dialog title={t.undo.reset} close={closeConfirmation}>
      <p>{isLaterPart ? t.undo.resetPartQuestion : t.undo.resetQuestion}</p>
      {hasChoice && !isLaterPart && <ToolSwitch value={tools} choose={setTools} />}
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={closeConfirmation}>
          {t.app.cancel}
        </button>
        <button type="button" className="button primary" onClick={reset}>
          {t.undo.reset}
        </button>
      </div>
    </Dialog>
  );
}
