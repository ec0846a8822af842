import { useEffect, useState } from 'react';
import type { LabView } from '../../../../engine/view';
import { useSession } from '../../../shared/state/session';
import { usePresentedStep } from '../../classroom/presenting';
import { useIsSlides } from '../../stepped/use-part';
import { isChecking } from '../goal-state';
import { showText } from '../result-view';
import { useKeptState } from '../use-kept-state';
import { OVERVIEW } from './navigation';
import { keepPlace, placeIn } from './place';
import { firstPosition, followProgress, lastDoneStep, type Plan, type Position } from './plan';

const START: Position = { open: OVERVIEW, furthest: 0, lastDone: -1 };

/** Which step is open, and a function that opens another. */
export function usePosition(plan: Plan | null, lab: LabView): [Position, (step: number) => void] {
  // Slides are turned only by their reader, since any of their goals may be met from the start.
  const isSlides = useIsSlides();
  const hasWork = useSession(({ view }) => view.hasWork) && !isSlides;
  const isReset = useSession(({ view }) => view.undo?.label === 'reset') && !hasWork;
  const [known, setKnown] = useKeptState<Position | null>(`${lab.id} position`, null);
  const [wasReset, setWasReset] = useState(isReset);

  const { position: left } = placeIn(lab.id);
  // Machines without any work have been reset since a step was done.
  const stored = hasWork || left?.lastDone === -1 ? left : null;

  let position = known;
  if (isReset !== wasReset) {
    setWasReset(isReset);
    if (isReset) position = START;
  }
  if (plan && !isChecking(lab)) {
    const lastDone = hasWork ? lastDoneStep(plan.steps, lab) : -1;
    position ??= stored ?? (hasWork ? firstPosition(lastDone, plan.steps.length) : START);
    if (lastDone !== position.lastDone) position = followProgress(position, lastDone);
  }
  if (position !== known) setKnown(position);

  useEffect(() => {
    if (known) keepPlace(lab.id, { position: known });
  }, [lab.id, known]);

  const current = position ?? stored ?? START;
  const first = plan?.overview.length ? OVERVIEW : 0;
  // The text in the other language may have fewer headings.
  const open = Math.max(first, Math.min(current.open, (plan?.steps.length ?? 1) - 1));
  const openStep = (step: number) => setKnown({ ...current, open: step, furthest: Math.max(current.furthest, step) });

  useEffect(() =>
    usePresentedStep.subscribe(({ step }) => {
      showText();
      openStep(step);
    }),
  );

  return [{ ...current, open }, openStep];
}
