import { useEffect, useState } from 'react';
import { useMessages } from '../../messages';
import { act, mayLeaveMachines } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { prefetchWorld } from '../offline/prefetch-world';
import { courseMessages } from './messages';

/** A first visit to a chapter begins with its machines. */
function isUntouched(): boolean {
  const { start, actions } = useSession.getState();
  return start?.outcome === 'fresh' && actions === 0;
}

/** Replaces the student's machines with those that a chapter's commands expect. */
export function SetupButton({ after }: { after: string }) {
  const t = useMessages(courseMessages);
  // Chapters share start worlds, so a matching world name doesn't prove that another chapter hasn't modified it.
  const [isSetUp, setIsSetUp] = useState(isUntouched);
  const preparing = useSession((session) => session.preparing);
  const isLoaded = useSession(({ view }) => view.world === `after-${after}`);
  useEffect(() => prefetchWorld(`after-${after}`), [after]);
  const prepare = () => {
    if (!preparing && !mayLeaveMachines()) return;
    setIsSetUp(true);
    if (!preparing) act.openChapter(after);
  };
  return (
    <div className="course-machines">
      <button type="button" className="button" aria-disabled={preparing} onClick={prepare}>
        {t.machines}
      </button>
      <output className="course-note">
        {preparing ? t.preparing : isSetUp && isLoaded ? t.prepared : t.machinesNote}
      </output>
    </div>
  );
}
