import { lazy, Suspense, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { BoltIcon } from '../../shared/ui/icons';

const FaultBench = lazy(() => import('../faults/FaultBench'));
const Prediction = lazy(() => import('../faults/Prediction'));

/** Opens the fault bench, which stays open while the cluster is looked at. */
export function FaultMenu() {
  const words = useMessages();
  const faults = useSession((session) => session.view.repairs.length);
  const button = useRef<HTMLButtonElement>(null);
  const [at, setAt] = useState<{ x: number; y: number } | null>(null);
  const close = () => {
    setAt(null);
    button.current?.focus();
  };
  const asked = usePredictions((predictions) => predictions.open);
  const below = () => {
    const { left = 0, bottom = 0 } = button.current?.getBoundingClientRect() ?? {};
    return { x: left, y: bottom + 4 };
  };
  const open = () => {
    if (asked) usePredictions.setState({ open: null });
    setAt(below());
  };
  return (
    <>
      <button
        type="button"
        ref={button}
        className="bar-button"
        aria-haspopup="dialog"
        aria-expanded={at !== null}
        aria-label={words.faults.menu}
        title={faults > 0 ? words.faults.inForce(faults) : words.faults.none}
        onClick={() => (at && !asked ? close() : open())}
      >
        <BoltIcon />
        <span className="wide-only">{words.faults.menu}</span>
        {faults > 0 && <span className="count-badge">{faults}</span>}
      </button>
      <Suspense>
        {asked ? (
          <Prediction key={asked.number} fault={asked.fault} at={below()} />
        ) : (
          at && <FaultBench at={at} close={close} />
        )}
      </Suspense>
    </>
  );
}
