import { downtimeAt } from '../../../views/account/account-view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { downtimeText } from './downtime-text';
import { finaleMessages } from './messages';

/** How long the clients of a replay have waited. */
export default function DowntimeCounter() {
  const t = useMessages(finaleMessages);
  const language = useSettings((settings) => settings.language);
  const account = useSession(({ view }) => view.account);
  const now = useSession(({ view }) => view.clock.now);
  const downtime = account && downtimeAt(account, now);
  if (!downtime) return null;
  return (
    <span className="downtime-counter" role="timer" data-down={downtime.isDown}>
      <strong>{downtimeText(downtime.ms, language)}</strong> <small>{downtime.isDown ? t.downNow : t.downtime}</small>
    </span>
  );
}
