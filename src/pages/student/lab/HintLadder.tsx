import { useEffect, useRef, useState } from 'react';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { Hints, hasCard, PendingHint } from './Hints';
import { useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { Pane, PaneOpener } from './pane/Pane';
import { reveal } from './scrolling';

interface Props {
  /** The id of a goal or a disaster. */
  readonly subject: string;
  /** What the hints are for. */
  readonly title: string;
  readonly lab: LabView;
  readonly isOffered: boolean;
}

/** The hints for an open goal or disaster. Its button stays here, and they open under the terminals. */
export function HintLadder({ subject, title, lab, isOffered }: Props) {
  const { hint: firstHint } = useMessages().lab;
  const t = useMessages(labMessages);
  const isChallenge = useIsChallenge(lab);
  const [noHint, setNoHint] = useState(false);
  const [awaitedStep, setAwaitedStep] = useState<number>();

  const hints = lab.hints.filter((hint) => hint.goal === subject);
  const steps = hints.length;
  const stepsLeft = hints.some(hasCard) ? 0 : (hints[0]?.steps ?? Number.POSITIVE_INFINITY) - steps;
  const mayAsk = isOffered && !lab.isOver && !lab.without?.hints && stepsLeft > 0;

  const end = useRef<HTMLDivElement>(null);
  const shownSteps = useRef(steps);
  useEffect(() => {
    if (steps > shownSteps.current) reveal(end.current);
    shownSteps.current = steps;
  }, [steps]);

  const requestHint = async () => {
    setAwaitedStep(steps);
    const hint = await act.hint(subject, steps).finally(() => setAwaitedStep(undefined));
    setNoHint(hint === null);
  };

  const pane = `hints ${subject}`;

  return (
    <>
      <span className="hint-buttons">
        {(mayAsk || steps > 0) && (
          <PaneOpener pane={pane} onOpen={() => steps === 0 && void requestHint()}>
            {steps === 0 ? firstHint : t.unfoldHelp}
          </PaneOpener>
        )}
      </span>
      <Pane id={pane} title={title}>
        <Hints lab={lab} hints={hints} />
        {awaitedStep === steps && <PendingHint />}
        {isChallenge && stepsLeft === 1 && <p className="goal-reason">{t.revealsCommand}</p>}
        {noHint && <p className="goal-reason">{t.noHint}</p>}
        <div ref={end} className="hint-buttons">
          {mayAsk && (steps > 0 || (awaitedStep === undefined && !noHint)) && (
            <button type="button" className="quiet-button" onClick={() => void requestHint()}>
              {steps === 0 ? firstHint : t.nextHint}
            </button>
          )}
        </div>
      </Pane>
    </>
  );
}
