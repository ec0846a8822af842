import { useEffect } from 'react';
import { useMessages } from '../../messages';
import { useOwnView } from '../../shared/state/own-view';
import { usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { useIsFirstLook } from '../use-first-look';

/** Counts the active faults and calls `open` to show the fault panel, as does a fault that asks for a prediction. */
export function FaultMenu({ open }: { open: () => void }) {
  const t = useMessages();
  const faults = useOwnView(({ repairs }) => repairs.length);
  const isLocked = useSession(({ view: { locked } }) => locked.includes('faults') && locked.includes('stress'));
  const isFirstLook = useIsFirstLook();
  useEffect(
    () =>
      usePredictions.subscribe((now, before) => {
        if (now.open && now.open !== before.open) open();
      }),
    [open],
  );
  if (isFirstLook) return null;

  return (
    <button
      type="button"
      className="bar-button"
      aria-label={faults > 0 ? `${t.faults.menu} ${faults}` : t.faults.menu}
      disabled={isLocked}
      title={isLocked ? t.app.locked : faults > 0 ? t.faults.inForce(faults) : t.faults.none}
      onClick={open}
    >
      {t.faults.menu}
      {faults > 0 && <span className="count-badge">{faults}</span>}
    </button>
  );
}
