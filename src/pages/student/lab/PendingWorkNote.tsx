import type { PendingWork } from '../../../engine/exam/pending-work';
import { useMessages } from '../../messages';
import { pendingMessages } from './pending-messages';

const LISTED_MAX = 3;

/** Names the work in the terminals that a test or a grade leaves out. */
export function PendingWorkNote({
  work = [],
  heading,
}: {
  work?: readonly PendingWork[];
  heading: 'untested' | 'ungraded';
}) {
  const t = useMessages(pendingMessages);
  if (work.length === 0) return null;

  return (
    <div className="pending-work" role="alert">
      <span className="is-warn">{t[heading]}</span>
      <ul>
        {work.slice(0, LISTED_MAX).map((each) => (
          <li key={JSON.stringify(each)}>
            {t[each.kind](each.machine)} {each.kind === 'job' && <code>{each.command}</code>}
          </li>
        ))}
        {work.length > LISTED_MAX && <li>{t.more(work.length - LISTED_MAX)}</li>}
      </ul>
    </div>
  );
}
