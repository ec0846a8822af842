import { outagesSince } from '../../../analysis/judge/downtime';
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
  const services = useSession(({ view }) => view.services);
  const downtime = account && downtimeAt(account, now);
  if (!downtime) return null;

  // The trial may be about another service than the one whose clients wait.
  const missed = services.filter((service) => outagesSince([service], account.from, now).length > 0);
  const names = services.length > 1 && missed.length > 0 && ` (${missed.map(({ id }) => id).join(', ')})`;

  return (
    <span className="downtime-counter" role="timer" data-down={downtime.isDown}>
      <strong>{downtimeText(downtime.ms, language)}</strong>{' '}
      <small>
        {downtime.isDown ? t.downNow : t.downtime}
        {names}
      </small>
    </span>
  );
}
