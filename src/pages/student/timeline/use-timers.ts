import { useEffect, useState } from 'react';
import type { BranchName } from '../../../engine/view';
import type { MachineBar } from '../../../views/account/lanes/lane-view';
import { engine } from '../../shared/state/engine';
import { useSession } from '../../shared/state/session';

type Timers = Readonly<Record<BranchName, readonly MachineBar[]>>;

const NO_TIMERS: Timers = { present: [], other: [] };

/** The timers that leave no history, such as a fencing's delay. */
export function useTimers(): Timers {
  const [known, setKnown] = useState({ revision: -1, timers: NO_TIMERS });
  const revision = useSession(({ view }) => view.timelineRevision);
  const lastEvent = useSession(({ history }) => history.at(-1)?.id);
  // Moving through the past changes the waits in view, but not what has happened.
  const waits = useSession(({ view }) =>
    view.past || view.playback ? '' : view.mechanism.waits.map(({ kind, since }) => `${kind} ${since}`).join(),
  );

  // biome-ignore lint/correctness/useExhaustiveDependencies: asked again whenever a timer may have begun or ended
  useEffect(() => {
    let isWanted = true;
    void engine()
      .ask('timers', null)
      .then((timers) => isWanted && setKnown({ revision, timers }));
    return () => {
      isWanted = false;
    };
  }, [revision, lastEvent, waits]);

  return known.revision === revision ? known.timers : NO_TIMERS;
}
