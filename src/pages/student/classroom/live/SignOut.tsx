import { useEffect, useState } from 'react';
import { useMessages } from '../../../messages';
import { leaveClass } from './joining';
import { useLive } from './membership';
import { liveMessages } from './messages';

/** Nothing is sent for a student who has signed out, so signing out waits for their lab work. */
export function SignOut({ close }: { close: () => void }) {
  const words = useMessages(liveMessages);
  const mustWait = useLive(
    ({ unsentSince, problems }) => unsentSince !== undefined && problems.status !== 'credential',
  );
  const [when, setWhen] = useState<'once-sent' | 'now' | null>(null);
  const isDue = when === 'now' || (when === 'once-sent' && !mustWait);

  useEffect(() => {
    if (!isDue) return;
    close();
    leaveClass();
  }, [isDue, close]);

  return (
    <>
      <div className="class-buttons">
        <button type="button" className="button" onClick={() => setWhen('once-sent')}>
          {words.leave}
        </button>
        {when && !isDue && (
          <button type="button" className="button" onClick={() => setWhen('now')}>
            {words.leaveNow}
          </button>
        )}
      </div>
      {when && !isDue && <p role="alert">{words.leaving}</p>}
    </>
  );
}
