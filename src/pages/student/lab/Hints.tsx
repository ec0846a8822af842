import { lazy, Suspense } from 'react';
import type { Hint } from '../../../engine/ports';
import { useMessages } from '../../messages';
import { labMessages } from './messages';

const HintStep = lazy(() => import('./cause/HintStep'));

/** Shown from the click until the hint is there. */
export function PendingHint() {
  const t = useMessages(labMessages);
  return (
    <p className="goal-reason">
      <progress aria-label={t.preparingHint} /> {t.preparingHint}
    </p>
  );
}

/** The hints revealed so far for one goal. */
export function Hints({ hints }: { hints: readonly Hint[] }) {
  const t = useMessages(labMessages);
  if (hints.length === 0) return null;
  return (
    <ol className="hints" aria-live="polite">
      {hints.map((hint) => (
        <li key={hint.step}>
          <span className="hint-step">{t.hintStep(hint.step + 1, hint.steps)}</span>
          <Suspense fallback={<PendingHint />}>
            <HintStep hint={hint} isLast={hint === hints.at(-1)} />
          </Suspense>
        </li>
      ))}
    </ol>
  );
}
