import { useEffect, useRef, useState } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { verdictOn } from './goal-state';
import { Hints, hasCard, PendingHint } from './Hints';
import { useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { reveal } from './scrolling';

/** An open goal's hints. They take room from the text, so they can be put away. */
export function GoalHelp({ goal, lab }: { goal: Goal; lab: LabView }) {
  const { hint: firstHint } = useMessages().lab;
  const t = useMessages(labMessages);
  const isChallenge = useIsChallenge(lab);
  const [noHint, setNoHint] = useState(false);
  const [awaitedStep, setAwaitedStep] = useState<number>();
  const [isFolded, setFolded] = useState(false);

  const hints = lab.hints.filter((hint) => hint.goal === goal.id);
  const steps = hints.length;
  const stepsLeft = hints.some(hasCard) ? 0 : (hints[0]?.steps ?? Number.POSITIVE_INFINITY) - steps;
  const mayAsk = verdictOn(goal, lab) && !goal.hidden && !lab.isOver && !lab.without?.hints && stepsLeft > 0;

  const buttons = useRef<HTMLSpanElement>(null);
  const shownSteps = useRef(steps);
  useEffect(() => {
    if (steps > shownSteps.current) reveal(buttons.current);
    shownSteps.current = steps;
  }, [steps]);

  const requestHint = async () => {
    setFolded(false);
    setAwaitedStep(steps);
    const hint = await act.hint(goal.id, steps).finally(() => setAwaitedStep(undefined));
    setNoHint(hint === null);
  };

  return (
    <>
      {!isFolded && <Hints lab={lab} hints={hints} />}
      {awaitedStep === steps && <PendingHint />}
      {isChallenge && stepsLeft === 1 && <p className="goal-reason">{t.revealsCommand}</p>}
      {noHint && <p className="goal-reason">{t.noHint}</p>}
      <span ref={buttons} className="hint-buttons">
        {mayAsk && (
          <button type="button" className="quiet-button" onClick={() => void requestHint()}>
            {steps === 0 ? firstHint : t.nextHint}
          </button>
        )}
        {steps > 0 && (
          <button type="button" className="quiet-button" aria-expanded={!isFolded} onClick={() => setFolded(!isFolded)}>
            {isFolded ? t.unfoldHelp : t.foldHelp}
          </button>
        )}
      </span>
    </>
  );
}
