import { useMessages } from '../../messages';
import { offlineMessages } from './messages';
import { useOffline } from './offline-copy';

/** Tells whether the page would open without a network. */
export function OfflineIndicator() {
  const t = useMessages(offlineMessages);
  const status = useOffline((offline) => offline.status);
  if (!status) return null;
  return (
    <p>
      <strong>{status.state === 'downloading' ? t.downloading(status.percent) : t[status.state]}</strong>
      <br />
      {t.details[status.state]}
    </p>
  );
}
