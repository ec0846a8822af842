import { useSession } from '../../shared/state/session';
import { requestPersistence } from '../../shared/storage/eviction';

/** Requests persistent storage once the user has saved work. Firefox asks the user, so it isn't requested on arrival. */
export function askForPersistence(): void {
  const stop = useSession.subscribe(({ view, restored }) => {
    if ((view.undo === null && !restored) || view.saving.state !== 'saved') return;
    stop();
    void requestPersistence();
  });
}
