import { lazy, Suspense } from 'react';
import { useMessages } from '../../messages';
import { useLocked } from '../../shared/state/locks';
import { useFaultsView } from '../dock/faults-view';
import { openFaults } from '../dock/panels';
import FaultPanel from './FaultPanel';
import { faultMessages } from './messages';

const StressPanel = lazy(() => import('../stress/StressPanel'));

/** The Faults panel: one fault at a time in the student's cluster, or all of them in copies of it. */
export default function FaultsAndStress() {
  const t = useMessages(faultMessages);
  const chosen = useFaultsView(({ view }) => view);
  const [areFaultsLocked, isStressLocked] = [useLocked('faults'), useLocked('stress')];
  const shown = areFaultsLocked ? 'stress' : isStressLocked ? 'inject' : chosen;
  return (
    <div className="faults-and-stress">
      {!areFaultsLocked && !isStressLocked && (
        <fieldset className="segmented" aria-label={t.title}>
          {(['inject', 'stress'] as const).map((view) => (
            <button type="button" key={view} aria-pressed={view === shown} onClick={() => openFaults(view)}>
              {t.views[view]}
            </button>
          ))}
        </fieldset>
      )}
      <Suspense>{shown === 'stress' ? <StressPanel /> : <FaultPanel />}</Suspense>
    </div>
  );
}
