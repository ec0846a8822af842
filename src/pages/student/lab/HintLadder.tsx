import { useEffect, useRef, useState } from 'react';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { Hints, hasCard, PendingHint } from './Hints';
import { useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { reveal } from './scrolling';

interface Props {
  /** The id of a goal or a disaster. */
  readonly subject: string;
  readonly lab: LabView;
  readonly isOffered: boolean;
}

/** The hints for an open goal or disaster. They take room from the text, so they can be put away. */
export function HintLadder({ subject, lab, isOffered }: Props) {
  const { hint: firstHint } = useMessages().lab;
  const t = useMessages(labMessages);
  const isChallenge = useIsChallenge(lab);
  const [noHint, setNoHint] = useState(false);
  const [awaitedStep, setAwaitedStep] = useState<number>();
  const [isFolded, setFolded] = useState(false);

  const hints = lab.hints.filter((hint) => hint.goal === subject);
  const steps = hints.length;
  const stepsLeft = hints.some(hasCard) ? 0 : (hints[0]?.steps ?? Number.POSITIVE_INFINITY) - steps;
  const mayAsk = isOffered && !lab.isOver && !lab.without?.hints && stepsLeft > 0;

  const buttons = useRef<HTMLSpanElement>(null);
  const shownSteps = useRef(steps);
  useEffect(() => {
    if (steps > shownSteps.current) reveal(buttons.current);
    shownSteps.current = steps;
  }, [steps]);

  const requestHint = async () => {
    setFolded(false);
    setAwaitedStep(steps);
    const hint = await act.hint(subject, steps).finally(() => setAwaitedStep(undefined));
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
