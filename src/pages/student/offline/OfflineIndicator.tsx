import { useMessages } from '../../messages';
import { offlineMessages } from './messages';
import { useOffline } from './offline-copy';

/** Tells in the status line whether the page would open without a network. */
export function OfflineIndicator() {
  const t = useMessages(offlineMessages);
  const status = useOffline((offline) => offline.status);
  if (!status) return null;
  return (
    <span className="status-item status-name" data-offline={status.state} title={t.details[status.state]}>
      {status.state === 'downloading' ? t.downloading(status.percent) : t[status.state]}
    </span>
  );
}
