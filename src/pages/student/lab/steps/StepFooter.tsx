import type { LabView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import { PartLinksSlot } from '../../stepped/slots';
import { usePart } from '../../stepped/use-part';
import { BUTTONS } from '../buttons';
import { Goals } from '../Goals';
import { LabActions } from '../LabActions';
import { focusColumn } from '../scrolling';
import { noteGuess, useGuesses } from './guesses';
import { stepMessages } from './messages';
import { NextButton } from './NextButton';
import { type Plan, type Skipped, stateOf } from './plan';
import { QuestionButton } from './QuestionButton';
import { askedStep, questionsInText } from './questions';

interface Props {
  readonly lab: LabView;
  readonly plan: Plan;
  readonly open: number;
  readonly skipped: Skipped | null;
  readonly onOpen: (step: number) => void;
}

const NO_STEP = { blocks: [], goals: [] };

/** Under a step: its goal, and the way on. */
export function StepFooter({ lab, plan: { steps }, open, skipped, onOpen }: Props) {
  const t = useMessages(stepMessages);
  const guessAt = useGuesses();
  const part = usePart();

  const step = steps[open] ?? NO_STEP;
  const isLast = open === steps.length - 1;
  const { waitsAt, maySkip, heldBack } = askedStep(step, lab, (passage) => guessAt(open, passage) !== undefined);
  const isWaiting = waitsAt >= 0;

  const inText = steps.flatMap(questionsInText);
  const goals = lab.goals.filter((goal) => !inText.includes(goal));
  const linked = steps.flatMap((each) => each.goals);
  // Goals of no step are mostly guards, which matter before the work and before the test.
  const hasUnlinked = step === NO_STEP || isLast || linked.length === 0;
  const relevant = goals.filter((goal) =>
    linked.includes(goal) ? step.goals.some(({ id }) => id === goal.id) && !heldBack.includes(goal) : hasUnlinked,
  );
  // Going on to the next part needs the goals of all sections, so each that is counted can be looked up.
  const unfoldsAll = part !== undefined && (part.kind === 'slides' || isLast);
  const unfolding = unfoldsAll ? goals.filter((goal) => !heldBack.includes(goal)) : relevant;

  const skip = () => {
    noteGuess(open, waitsAt, '');
    focusColumn();
  };

  return (
    <footer className="lab-footer">
      <Goals lab={lab} goals={goals} relevant={relevant} unfolding={unfolding} skipped={skipped} showsCount={isLast} />
      <div className="lab-actions">
        <PartLinksSlot />
        {isWaiting && <QuestionButton key={`${open} ${waitsAt}`} />}
        {isWaiting && !maySkip && <p className="goal-reason">{t.goesOn}</p>}
        {maySkip && (
          <button type="button" className={BUTTONS.quiet} onClick={skip}>
            {t.skip}
          </button>
        )}
        {!isWaiting && <NextButton steps={steps} open={open} isDue={stateOf(step, lab) !== 'open'} onOpen={onOpen} />}
        <LabActions lab={lab} isUnderWay={!isLast || isWaiting} />
      </div>
    </footer>
  );
}
