import { useSession } from './session';

/**
 * Asks the browser to keep the worlds for good, as soon as there is something to lose; says so where it may delete them when space
 * is short.
 */
export function askForPersistence(): void {
  const stop = useSession.subscribe(({ view }) => {
    if (view.undo === null || view.saving.state !== 'saved') return;
    stop();
    void navigator.storage
      ?.persist?.()
      .then((persistent) => useSession.setState({ mayPurge: !persistent }))
      .catch(() => {});
  });
}
