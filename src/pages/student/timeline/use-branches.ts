import { useEffect, useMemo, useRef, useState } from 'react';
import type { BranchHistories, BranchHistory } from '../../../engine/protocol';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';

/** The history of the current branch and of the other one; null until the engine has answered. */
export function useBranches(): BranchHistories | null {
  const [known, setKnown] = useState<BranchHistories | null>(null);
  const course = useSession((session) => session.view.timelineRevision);
  const history = useSession((session) => session.history);
  const past = useSession((session) => session.view.past);
  // Rounded to seconds to avoid rendering on every clock tick.
  const now = useSession((session) => Math.ceil(session.view.clock.now / 1000) * 1000);

  // While the past is shown, the view's clock is not the present time, so remember the last present one.
  const latest = useRef(0);
  if (!past) latest.current = now;
  const end = latest.current;

  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again for each course
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('courses', null)
      .then((courses) => wanted && setKnown(courses));
    return () => {
      wanted = false;
    };
  }, [course]);

  return useMemo(() => {
    if (!known) return null;
    const last = known.present.history.at(-1)?.id ?? -1;
    const present: BranchHistory = {
      start: known.present.start,
      end,
      history: [...known.present.history, ...history.filter(({ id }) => id > last)],
    };
    return { present, other: known.other };
  }, [known, history, end]);
}
