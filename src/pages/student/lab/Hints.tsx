import { lazy, Suspense } from 'react';
import type { Hint } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { labMessages } from './messages';

const HintStep = lazy(() => import('./HintStep'));
const Causes = lazy(() => import('../result/cause/Causes'));

/** A card takes the place of the steps, and offers the repair itself. */
export const hasCard = ({ cards = [] }: Hint): boolean => cards.length > 0;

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
export function Hints({ lab, hints }: { lab: LabView; hints: readonly Hint[] }) {
  const t = useMessages(labMessages);
  if (hints.length === 0) return null;

  const subject = hints.find(hasCard)?.goal;
  if (subject !== undefined)
    return (
      <Suspense fallback={<PendingHint />}>
        <Causes lab={lab} subject={subject} />
      </Suspense>
    );

  return (
    <ol className="hints" aria-live="polite">
      {hints.map((hint) => (
        <li key={hint.step}>
          <span className="hint-step">{t.hintStep(hint.step + 1, hint.steps)}</span>
          <Suspense fallback={<PendingHint />}>
            <HintStep hint={hint} />
          </Suspense>
        </li>
      ))}
    </ol>
  );
}
