import { RELEASE } from '../../../kernel/release';
import { versionsOf } from '../../../kernel/tool-set';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useEviction } from '../../shared/storage/eviction';
import { Dialog } from '../../shared/ui/Dialog';
import { OfflineIndicator } from '../offline/OfflineIndicator';

/** The versions in use, and what this browser keeps. */
export default function AboutDialog({ close }: { close: () => void }) {
  const t = useMessages();
  const pcs = useSession(({ view }) => view.pcs);
  const [, pacemaker] = versionsOf(useSession(({ view }) => view.tools));
  const mayPurge = useEviction((eviction) => eviction !== null && eviction !== 'never');

  return (
    <Dialog title={`${t.app.name} ${RELEASE}`} close={close}>
      <p>{t.status.tools(`${pcs} · ${pacemaker}`)}</p>
      <OfflineIndicator />
      {mayPurge && <p>{t.status.mayPurge}</p>}
    </Dialog>
  );
}
