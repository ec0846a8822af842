import { useEffect, useMemo, useRef, useState } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import { withMergedFaults } from '../../../engine/views/causes';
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

  const other = useMemo(
    () => known?.other && { ...known.other, history: withMergedFaults(known.other.history) },
    [known],
  );
  const entries = useMemo(() => {
    const before = known?.present.history ?? [];
    const last = before.at(-1)?.id ?? -1;
    return withMergedFaults([...before, ...history.filter(({ id }) => id > last)]);
  }, [known, history]);
  return useMemo(
    () =>
      known && {
        began: known.began,
        present: { start: known.present.start, end, history: entries },
        other: other ?? null,
      },
    [known, entries, other, end],
  );
}
