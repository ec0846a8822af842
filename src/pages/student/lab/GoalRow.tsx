import { lazy, Suspense } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { awaitsGrading, HIDDEN, isConcealed, shownVerdicts } from '../../../lab/grading/display';
import type { Verdict } from '../../../lab/grading/goals';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Answer } from './Answer';
import { asTask } from './as-task';
import { awaitsTest, isChecking, tickOn, verdictOn } from './goal-state';
import { HintLadder } from './HintLadder';
import { labMessages } from './messages';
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
  readonly isShown?: boolean;
  /** Gets the goal's id when the focus enters its row, and nothing when it leaves. */
  readonly onUse?: (goal: string | undefined) => void;
}

/** A goal with its verdict, its reason and its hints. */
export function GoalRow({ goal, lab, isShown = true, onUse }: Props) {
  const common = useMessages().lab;
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);

  const verdict = verdictOn(goal, lab);
  const state = verdict?.isChecking || isChecking(lab) ? 'checking' : (verdict?.verdict ?? 'unmet');
  const isUntested = awaitsTest(goal, lab);
  const tick = tickOn(goal, lab)?.kind;
  const isRechecked = tick === 'kept' && state === 'checking';
  const needsWork = (state !== 'met' && !isRechecked) || isUntested;
  const shown = isUntested || tick === 'early' ? 'unsettled' : isRechecked ? 'met' : tick === 'kept' ? 'held' : state;

  const isHidden = isConcealed(goal, tick === 'kept' ? 'met' : state, lab);
  const isGraded = !awaitsGrading(lab);
  // A question's reason is its feedback on a wrong answer.
  const hasReason = state !== 'met' && !isRechecked && (!goal.question || isAnswered(goal, lab));
  const reason = verdict && isGraded && !isHidden && hasReason ? translate(verdict.reason) : '';
  const labels = { ...common, checking: t.checking, held: t.held };
  const label = !isGraded ? t.notGraded : isUntested ? t.untested : labels[shown];
  const score = scoreOf([goal], shownVerdicts(lab));
  const level = levelOf(goal, lab);
  const isTask = state !== 'met' && tick !== 'kept' && !goal.question;
  const text = isHidden ? translate(HIDDEN) : isTask ? asTask(translate(goal.text), language) : translate(goal.text);

  return (
    <li
      className={`goal goal-${shown}`}
      hidden={!isShown}
      data-guard={goal.guard}
      data-goal={goal.id}
      data-verdict={state}
      onFocus={() => onUse?.(goal.id)}
      onBlur={() => onUse?.(undefined)}
    >
      <VerdictMark verdict={isRechecked ? 'held' : shown} label={isRechecked ? t.checking : label} />
      <div className="goal-body">
        <p className="goal-text">
          {text} {level && <span className="goal-level">{t[level]}</span>}{' '}
          {isScored(lab.goals) && goal.weight !== 0 && (
            <span className="goal-level goal-points">{isGraded && verdict ? t.points(score) : t.worth(score.of)}</span>
          )}
        </p>
        {goal.question && <Answer goal={goal} lab={lab} isMet={state === 'met'} />}
        {reason !== '' && <p className="goal-reason goal-advice">{shown === 'held' ? t.rightNow(reason) : reason}</p>}
        {isUntested && <p className="goal-reason goal-advice">{t.testDecides}</p>}
        <TickNote goal={goal} lab={lab} />
        <Suspense>{goal.puzzle && <PuzzleWin goal={goal} verdict={verdict?.verdict} />}</Suspense>
        {needsWork && (
          <HintLadder subject={goal.id} title={text} lab={lab} isOffered={verdict !== undefined && !goal.hidden} />
        )}
      </div>
    </li>
  );
}
