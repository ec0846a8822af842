import { useSession } from './session';

/** Requests persistent storage once the user has saved work, and records whether the browser may still evict it. */
export function askForPersistence(): void {
  const stop = useSession.subscribe(({ view }) => {
    if (view.undo === null || view.saving.state !== 'saved') return;
    stop();
    // On plain http there is no `navigator.storage`, and nothing is persistent.
    void Promise.resolve(navigator.storage?.persist?.())
      .then((persistent) => useSession.setState({ mayPurge: !persistent }))
      .catch(() => {});
  });
}
