import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { awaitsGrading, HIDDEN, isConcealed, shownVerdicts } from '../../../lab/grading/display';
import type { Verdict } from '../../../lab/grading/goals';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { Answer } from './Answer';
import { asTask } from './as-task';
import { awaitsTest, isChecking, tickOn, verdictOn } from './goal-state';
import { Hints, hasCard, PendingHint } from './Hints';
import { useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { scrollIntoText } from './scrolling';
import { isAnswered } from './steps/plan';
import { TickNote } from './TickNote';

const PuzzleWin = lazy(() => import('../finale/PuzzleWin'));

/** Each verdict has its own shape, so that it doesn't depend on colour alone. */
function VerdictMark({ verdict, label }: { verdict: Verdict['verdict'] | 'checking' | 'held'; label: string }) {
  return (
    <svg className={`verdict-mark verdict-${verdict}`} viewBox="0 0 16 16" role="img" aria-label={label}>
      <circle cx="8" cy="8" r="6.4" />
      {(verdict === 'met' || verdict === 'held') && <path d="M4.8 8.2l2.3 2.4 4.2-4.8" />}
      {verdict === 'unsettled' && <path d="M8 4.6V8l2.4 1.6" />}
    </svg>
  );
}

/** A guard that isn't required may watch for the very weakness that fails the test. */
function levelOf({ level, guard, latent }: Goal, lab: LabView) {
  const isOptional = level === 'extended' && lab.passMark === undefined;
  if (isOptional) return guard && lab.trials?.length ? 'testedGuard' : 'optional';

  return guard && !latent ? 'guard' : undefined;
}

interface Props {
  readonly goal: Goal;
  readonly lab: LabView;
  /** In a compact list, only this goal is shown in full. */
  readonly isCurrent?: boolean;
  readonly onSelect?: () => void;
  readonly onHint?: () => void;
}

/** A goal with its verdict, its reason and its hints. */
export function GoalRow({ goal, lab, isCurrent, onSelect, onHint }: Props) {
  const common = useMessages().lab;
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const isChallenge = useIsChallenge(lab);
  const [noHint, setNoHint] = useState(false);
  const [awaitedStep, setAwaitedStep] = useState<number>();
  const verdict = verdictOn(goal, lab);
  const state = verdict?.isChecking || isChecking(lab) ? 'checking' : (verdict?.verdict ?? 'unmet');
  const isUntested = awaitsTest(goal, lab);
  const tick = tickOn(goal, lab)?.kind;
  const isRechecked = tick === 'kept' && state === 'checking';
  const needsWork = (state !== 'met' && !isRechecked) || isUntested;
  const shown = isUntested || tick === 'early' ? 'unsettled' : isRechecked ? 'met' : tick === 'kept' ? 'held' : state;
  const hints = lab.hints.filter((hint) => hint.goal === goal.id);
  const steps = hints.length;
  const stepsLeft = hints.some(hasCard) ? 0 : (hints[0]?.steps ?? Number.POSITIVE_INFINITY) - steps;
  const isHidden = isConcealed(goal, tick === 'kept' ? 'met' : state, lab);
  const isGraded = !awaitsGrading(lab);
  const hasHints = verdict && !goal.hidden && !lab.isOver && !lab.without?.hints;
  // A question's reason is its feedback on a wrong answer.
  const hasReason = state !== 'met' && !isRechecked && (!goal.question || isAnswered(goal, lab));
  const reason = verdict && isGraded && !isHidden && hasReason ? translate(verdict.reason) : '';
  const labels = { ...common, checking: t.checking, held: t.held };
  const label = !isGraded ? t.notGraded : isUntested ? t.untested : labels[shown];
  const score = scoreOf([goal], shownVerdicts(lab));
  const level = levelOf(goal, lab);
  const isTask = state !== 'met' && tick !== 'kept' && !goal.question;
  const text = isHidden ? translate(HIDDEN) : isTask ? asTask(translate(goal.text), language) : translate(goal.text);
  const requestHint = async () => {
    onHint?.();
    setAwaitedStep(steps);
    const hint = await act.hint(goal.id, steps).finally(() => setAwaitedStep(undefined));
    setNoHint(hint === null);
  };
  const row = useRef<HTMLLIElement>(null);
  const shownSteps = useRef(steps);
  useEffect(() => {
    if (steps > shownSteps.current) scrollIntoText(row.current);
    shownSteps.current = steps;
  }, [steps]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard has the button that expands all goals
    <li
      ref={row}
      className={`goal goal-${shown} ${isCurrent || goal.question ? 'is-open' : ''}`}
      data-guard={goal.guard}
      data-goal={goal.id}
      data-verdict={state}
      onClick={onSelect}
    >
      <VerdictMark verdict={isRechecked ? 'held' : shown} label={isRechecked ? t.checking : label} />
      <div className="goal-body">
        <p className="goal-text">
          {text}
          {level && <span className="goal-level">{t[level]}</span>}
          {isScored(lab.goals) && goal.weight !== 0 && (
            <span className="goal-level">{isGraded && verdict ? t.points(score) : t.worth(score.of)}</span>
          )}
        </p>
        {goal.question && <Answer goal={goal} lab={lab} isMet={state === 'met'} />}
        {reason !== '' && <p className="goal-reason">{shown === 'held' ? t.rightNow(reason) : reason}</p>}
        <TickNote goal={goal} lab={lab} />
        <Suspense>{goal.puzzle && <PuzzleWin goal={goal} verdict={verdict?.verdict} />}</Suspense>
        {needsWork && <Hints lab={lab} hints={hints} />}
        {needsWork && awaitedStep === steps && <PendingHint />}
        {isChallenge && needsWork && stepsLeft === 1 && <p className="goal-reason">{t.revealsCommand}</p>}
        {noHint && <p className="goal-reason">{t.noHint}</p>}
      </div>
      {hasHints && needsWork && stepsLeft > 0 && (
        <button type="button" className="quiet-button" onClick={() => void requestHint()}>
          {steps === 0 ? common.hint : t.nextHint}
        </button>
      )}
    </li>
  );
}
