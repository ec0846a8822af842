import { lazy, Suspense } from 'react';
import { CLUSTERS } from '../../../lab/worlds/practice-clusters';
import { useMessages, useTranslate } from '../../messages';
import { useLocked } from '../../shared/state/locks';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { LockedNote } from '../../shared/ui/LockedNote';
import { ActiveFaults } from './ActiveFaults';
import { FaultChoices } from './FaultChoices';
import { faultMessages } from './messages';
import './faults.css';

const Prediction = lazy(() => import('./Prediction'));

/** The faults that can be injected and the active ones. While a prediction is open, it takes their place. */
export default function FaultPanel({ offersClusters = true }: { offersClusters?: boolean }) {
  const t = useMessages(faultMessages);
  const { asking, open } = usePredictions();
  const hasCluster = useSession(({ view }) => Object.values(view.machines).some(({ site }) => site));
  const hasKeepalived = useSession(({ view }) =>
    Object.values(view.machines).some(({ roles }) => roles?.includes('keepalived')),
  );
  if (useLocked('faults')) return <LockedNote />;
  return (
    <section className="fault-panel" aria-label={t.title}>
      <Suspense>{open && <Prediction key={open.number} fault={open.fault} />}</Suspense>
      <div className="fault-scroll" hidden={open !== null}>
        {hasCluster && (
          <label className="fault-ask">
            <input type="checkbox" checked={asking} onChange={() => usePredictions.setState({ asking: !asking })} />
            {t.askFirst}
          </label>
        )}
        {!hasCluster && !hasKeepalived && (
          <div className="fault-offer">
            <p>
              {t.noCluster} {offersClusters && t.openCluster}
            </p>
            {offersClusters && <ClusterLinks />}
          </div>
        )}
        <FaultChoices hasCluster={hasCluster} />
      </div>
      {/* Below the buttons, so that they don't move under the pointer when the list grows. */}
      {!open && <ActiveFaults title={t.broken} />}
    </section>
  );
}

function ClusterLinks() {
  const translate = useTranslate();
  return (['trio', 'pair'] as const).map((id) => (
    <a key={id} className={id === 'trio' ? 'button primary' : 'button'} href={`#cluster=${id}`}>
      {translate(CLUSTERS[id].title)}
    </a>
  ));
}
