import { useEffect, useMemo, useRef, useState } from 'react';
import type { BranchHistories } from '../../../engine/protocol';
import { withMergedFaults } from '../../../views/causes';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';
import { withMisses } from './with-misses';

/** The history of the current branch and of the other one; null until the engine has answered. */
export function useBranches(): BranchHistories | null {
  const [known, setKnown] = useState<BranchHistories | null>(null);
  const revision = useSession((session) => session.view.timelineRevision);
  const accounts = useSession((session) => session.view.accounts);
  const history = useSession((session) => session.history);
  const isElsewhere = useSession(({ view }) => view.past !== null || view.playback !== null);
  // Rounded to seconds to avoid rendering on every clock tick.
  const now = useSession((session) => Math.ceil(session.view.clock.now / 1000) * 1000);

  // While the past or a copy is shown, the view's clock is not the present time, so remember the last present one.
  const latest = useRef(0);
  if (!isElsewhere) latest.current = now;
  // A panel that was opened meanwhile has seen none.
  const end = latest.current || (known?.present.end ?? 0);

  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again for each revision
  useEffect(() => {
    let wanted = true;
    engine()
      .ask('branches', null)
      .then((courses) => wanted && setKnown(courses));
    return () => {
      wanted = false;
    };
  }, [revision]);

  const other = useMemo(
    () =>
      known?.other && { ...known.other, history: withMergedFaults(withMisses(known.other.history, accounts.other)) },
    [known, accounts.other],
  );
  const entries = useMemo(() => {
    const before = known?.present.history ?? [];
    const last = before.at(-1)?.id ?? -1;
    return withMergedFaults(withMisses([...before, ...history.filter(({ id }) => id > last)], accounts.present));
  }, [known, history, accounts.present]);
  return useMemo(
    () =>
      known && {
        began: known.began,
        watchedSince: known.watchedSince,
        present: { start: known.present.start, end, history: entries },
        other: other ?? null,
      },
    [known, entries, other, end],
  );
}
