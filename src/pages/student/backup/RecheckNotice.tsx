import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { confirmReset } from '../../shared/state/confirmation';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { Banner } from '../../shared/ui/Banner';
import { backupMessages } from './messages';

const close = () => void engine().ask('lab.closeRecheck', null).catch(showError);

/** Tells the student that the open lab's stored work no longer earns what it shows. */
export function RecheckNotice() {
  const { undo } = useMessages();
  const t = useMessages(backupMessages);
  const shortfall = useSession(({ view }) => view.recheck);
  if (!shortfall) return null;

  // A failed test is repaired in the cluster, so starting over wouldn't help.
  const startOver = shortfall !== 'fails-test' && (
    <button type="button" className="button" onClick={confirmReset}>
      {undo.reset}
    </button>
  );
  return (
    <Banner isWarning action={startOver} close={close}>
      {t.recheck[shortfall]}
    </Banner>
  );
}
