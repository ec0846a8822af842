import { useEffect, useEffectEvent, useState } from 'react';
import type { PendingWork } from '../../../engine/exam/pending-work';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { PendingWorkNote } from './PendingWorkNote';

const POLL_MS = 2_000;

/** Follows the work that a grade would leave out at this moment. It shows none until `isDue`. */
export function UngradedWork({ isDue = () => true }: { isDue?: () => boolean }) {
  const [work, setWork] = useState<readonly PendingWork[]>([]);

  const look = useEffectEvent(() => {
    if (isDue()) engine().ask('lab.pendingWork', null).then(setWork, showError);
    else if (work.length > 0) setWork([]);
  });

  useEffect(() => {
    look();
    const timer = setInterval(look, POLL_MS);
    return () => clearInterval(timer);
  }, []);

  return <PendingWorkNote work={work} heading="ungraded" />;
}
