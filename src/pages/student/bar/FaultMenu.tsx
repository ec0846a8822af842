import { lazy, Suspense, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { useLocked } from '../../shared/state/locks';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { BoltIcon } from '../../shared/ui/icons';

const FaultPanel = lazy(() => import('../faults/FaultPanel'));
const Prediction = lazy(() => import('../faults/Prediction'));

/** Opens the fault panel. It is not modal, so the cluster can be watched while faults are injected. */
export function FaultMenu() {
  const t = useMessages();
  const faults = useSession((session) => session.view.repairs.length);
  const isLocked = useLocked('faults');
  const button = useRef<HTMLButtonElement>(null);
  const [at, setAt] = useState<{ x: number; y: number } | null>(null);
  const close = () => {
    setAt(null);
    button.current?.focus();
  };
  const prediction = usePredictions((predictions) => predictions.open);
  const positionBelowButton = () => {
    const { left = 0, bottom = 0 } = button.current?.getBoundingClientRect() ?? {};
    return { x: left, y: bottom + 4 };
  };
  const open = () => {
    if (prediction) usePredictions.setState({ open: null });
    setAt(positionBelowButton());
  };
  return (
    <>
      <button
        type="button"
        ref={button}
        className="bar-button"
        aria-haspopup="dialog"
        aria-expanded={at !== null}
        aria-label={t.faults.menu}
        disabled={isLocked}
        title={isLocked ? t.app.locked : faults > 0 ? t.faults.inForce(faults) : t.faults.none}
        onClick={() => (at && !prediction ? close() : open())}
      >
        <BoltIcon />
        <span className="wide-only">{t.faults.menu}</span>
        {faults > 0 && <span className="count-badge">{faults}</span>}
      </button>
      <Suspense>
        {prediction ? (
          <Prediction key={prediction.number} fault={prediction.fault} at={positionBelowButton()} />
        ) : (
          at && !isLocked && <FaultPanel at={at} close={close} />
        )}
      </Suspense>
    </>
  );
}
