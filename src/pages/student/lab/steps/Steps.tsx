import { Fragment } from 'react';
import type { Goal } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import type { Section } from '../../../shared/markdown/blocks';
import { Prose } from '../../../shared/markdown/Prose';
import { GoalRow } from '../GoalRow';
import { Guess } from './Guess';
import { noteGuess, useGuesses } from './guesses';
import { stepMessages } from './messages';
import { OVERVIEW } from './navigation';
import { type Plan, type Position, type Step, stateOf } from './plan';
import { askedStep, questionsInText } from './questions';
import { StepPage } from './StepPage';
import { StepText } from './StepText';
import styles from './steps.module.css';

function StepGoals({ goals, lab }: { goals: readonly Goal[]; lab: LabView }) {
  const t = useMessages(stepMessages);
  if (goals.length === 0) return null;
  return (
    <ul className={`goal-list ${styles.goals}`} aria-label={t.goals}>
      {goals.map((goal) => (
        <GoalRow key={goal.id} goal={goal} lab={lab} />
      ))}
    </ul>
  );
}

/** A step's text. Each question holds back what follows it. */
function Passages({ lab, step, at, isReached }: { lab: LabView; step: Step; at: number; isReached: boolean }) {
  const guessAt = useGuesses();
  const { passages, waitsAt } = askedStep(step, lab, (index) => guessAt(at, index) !== undefined);

  return [...passages.entries()].map(([index, { blocks, question }]) => {
    const isHeldBack = waitsAt >= 0 && index > waitsAt;
    const guess = guessAt(at, index);

    return (
      <div key={index} hidden={isHeldBack} data-waiting={index === waitsAt}>
        {isReached && !isHeldBack && (
          <StepText blocks={blocks} lab={lab.id} isAnswered={guessAt(at, index - 1) !== undefined} />
        )}
        {question === 'graded' && <StepGoals goals={questionsInText(step)} lab={lab} />}
        {question === 'open' && (guess || index === waitsAt) && (
          <Guess id={`${at} ${index}`} given={guess} onGiven={(text) => noteGuess(at, index, text)} />
        )}
      </div>
    );
  });
}

/** A guided lab, one step at a time. */
export function Steps({ lab, plan, position: { open, furthest } }: { lab: LabView; plan: Plan; position: Position }) {
  const t = useMessages(stepMessages);
  const isDone = (step: Step) => ['done', 'held'].includes(stateOf(step, lab));

  return (
    <Prose>
      {plan.overview.length > 0 && (
        <StepPage title={t.overview} at={OVERVIEW} isOpen={open === OVERVIEW}>
          <StepText blocks={plan.overview} lab={lab.id} />
        </StepPage>
      )}
      {[...plan.steps.entries()].map(([at, step]) => (
        <StepPage key={at} title={step.title} at={at} isOpen={at === open} isDone={isDone(step)}>
          <Passages lab={lab} step={step} at={at} isReached={at <= furthest} />
        </StepPage>
      ))}
    </Prose>
  );
}

/** All of a lab's text, with each step's goals at its end. What follows an open question is folded. */
export function WholeText({ lab, sections }: { lab: LabView; sections: readonly Section[] }) {
  const t = useMessages(stepMessages);
  const guessAt = useGuesses();
  const steps = sections.filter(({ title }) => title !== undefined);

  const shown = (section: Section, at: number) => {
    const { blocks } = section;
    const goals = section.goals.flatMap((id) => lab.goals.find((goal) => goal.id === id) ?? []);
    const hasGuessed = (index: number) => guessAt(steps.indexOf(section), index) !== undefined;
    const { passages, waitsAt, heldBack } = askedStep({ blocks, goals }, lab, hasGuessed);
    const later = waitsAt < 0 ? [] : passages.slice(waitsAt + 1).flatMap((passage) => passage.blocks);
    return (
      <Fragment key={at}>
        <StepText blocks={blocks.filter((block) => !later.includes(block))} lab={lab.id} />
        <StepGoals goals={goals.filter((goal) => !heldBack.includes(goal))} lab={lab} />
        {later.length + heldBack.length > 0 && (
          <details className="held-goals">
            <summary>{t.afterQuestion}</summary>
            <StepText blocks={later} lab={lab.id} isAnswered />
            <StepGoals goals={heldBack} lab={lab} />
          </details>
        )}
      </Fragment>
    );
  };
  return <Prose>{sections.map(shown)}</Prose>;
}
