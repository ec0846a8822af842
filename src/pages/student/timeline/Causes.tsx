import { useMemo } from 'react';
import { relevantCauses } from '../../../views/causes';
import type { HistoryEntry } from '../../../world/history';
import { useMessages } from '../../messages';
import { useLocked } from '../../shared/state/locks';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { clockText } from '../../shared/time-text';
import { entryText } from './entry-text';
import { timelineMessages } from './messages';

/** The chain of causes of an event, nearest first. */
export function Causes({ entry, history }: { entry: HistoryEntry; history: readonly HistoryEntry[] }) {
  const t = useMessages(timelineMessages);
  const epoch = useSession((session) => session.view.clock.epoch);
  const language = useSettings((settings) => settings.language);
  const causes = useMemo(() => relevantCauses(history, entry.id), [history, entry]);
  const { app } = useMessages();
  if (useLocked('causes')) return <p className="event-because">{app.locked}</p>;
  if (causes.length === 0) return <p className="event-because">{t.noCause}</p>;
  return (
    <ol className="event-causes">
      {causes.map((cause) => (
        <li key={cause.id}>
          <span className="event-because">{t.because}</span> {clockText(epoch, cause.time).time} {cause.machine ?? ''}{' '}
          {entryText(cause, language)}
        </li>
      ))}
    </ol>
  );
}
