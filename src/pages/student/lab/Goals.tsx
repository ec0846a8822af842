import { useEffect, useRef, useState } from 'react';
import type { Goal, Verdict } from '../../../engine/ports';
import type { LabView } from '../../../engine/views/view';
import { awaitsGrading, HIDDEN, isConcealed } from '../../../lab/grading/display';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { Answer } from './Answer';
import { Hints } from './Hints';
import { useIsChallenge } from './Mode';
import { labMessages } from './messages';
import { TimeLeft } from './TimeLeft';

/** Each verdict has its own shape, so that it doesn't depend on colour alone. */
function VerdictMark({ verdict, label }: { verdict: Verdict['verdict']; label: string }) {
  return (
    <svg className={`verdict-mark verdict-${verdict}`} viewBox="0 0 16 16" role="img" aria-label={label}>
      <circle cx="8" cy="8" r="6.4" />
      {verdict === 'met' && <path d="M4.8 8.2l2.3 2.4 4.2-4.8" />}
      {verdict === 'unsettled' && <path d="M8 4.6V8l2.4 1.6" />}
    </svg>
  );
}

/** A latent goal is met while a fault is still hidden, so it doesn't look met until the exam is passed. */
const awaitsTest = ({ id, latent }: Goal, { verdicts, exam }: LabView): boolean =>
  latent === true && exam?.passed !== true && verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');

interface RowProps {
  readonly goal: Goal;
  readonly verdict: Verdict | undefined;
  readonly lab: LabView;
  readonly isCurrent: boolean;
  readonly select: () => void;
}

function GoalRow({ goal, verdict, lab, isCurrent, select }: RowProps) {
  const common = useMessages().lab;
  const t = useMessages(labMessages);
  const translate = useTranslate();
  const isChallenge = useIsChallenge(lab);
  const [noHint, setNoHint] = useState(false);
  const state = verdict?.verdict ?? 'unmet';
  const isUntested = awaitsTest(goal, lab);
  const needsWork = state !== 'met' || isUntested;
  const shown = isUntested ? 'unsettled' : state;
  const hints = lab.hints.filter((hint) => hint.goal === goal.id);
  const steps = hints.length;
  const stepsLeft = (hints[0]?.steps ?? Number.POSITIVE_INFINITY) - steps;
  const isHidden = isConcealed(goal, state, lab);
  const isGraded = !awaitsGrading(lab);
  const hasHints = !goal.hidden && !lab.isOver && !lab.without?.hints;
  const reason = verdict && isGraded && !isHidden && state !== 'met' ? translate(verdict.reason) : '';
  const score = scoreOf([goal], lab.verdicts);
  const requestHint = async () => {
    select();
    setNoHint((await act.hint(goal.id, steps)) === null);
  };
  const row = useRef<HTMLLIElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a reason or a hint makes the row taller
  useEffect(() => {
    if (isCurrent && row.current) scrollWithinList(row.current);
  }, [isCurrent, steps, reason]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard has the button that expands all goals
    <li
      ref={row}
      className={`goal goal-${shown} ${isCurrent || goal.question ? 'is-open' : ''}`}
      data-goal={goal.id}
      data-verdict={state}
      onClick={select}
    >
      <VerdictMark verdict={shown} label={isUntested ? t.untested : isGraded ? common[state] : t.notGraded} />
      <div className="goal-body">
        <p className="goal-text">
          {translate(isHidden ? HIDDEN : goal.text)}
          {goal.level === 'extended' && lab.passMark === undefined && <span className="goal-level">{t.optional}</span>}
          {goal.guard && !goal.latent && <span className="goal-level">{t.guard}</span>}
          {isScored(lab.goals) && goal.weight !== 0 && (
            <span className="goal-level">{isGraded ? t.points(score) : t.worth(score.of)}</span>
          )}
        </p>
        {goal.question && <Answer goal={goal} lab={lab} isMet={state === 'met'} />}
        {reason !== '' && <p className="goal-reason">{reason}</p>}
        {needsWork && <Hints hints={hints} />}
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

/** Unlike `scrollIntoView`, it moves no panel around the list. Of a row that doesn't fit, the end with the newest hint is shown. */
function scrollWithinList({ parentElement: list, offsetTop, offsetHeight }: HTMLElement): void {
  if (list)
    list.scrollTop = Math.max(Math.min(list.scrollTop, offsetTop), offsetTop + offsetHeight - list.clientHeight);
}

/** The goals with their verdicts, below the lab text. Only the current one is shown in full, unless the list is expanded. */
export function Goals({ lab }: { lab: LabView }) {
  const { progress } = useMessages().lab;
  const t = useMessages(labMessages);
  const [isExpanded, setExpanded] = useState(false);
  const verdicts = new Map(lab.verdicts.map((verdict) => [verdict.goal, verdict]));
  const open = lab.goals.filter((goal) => verdicts.get(goal.id)?.verdict !== 'met' || awaitsTest(goal, lab));
  const met = lab.goals.length - open.length;
  // A selection lasts until that goal is met, or is no longer met.
  const [selected, setSelected] = useState<{ goal: string; wasOpen: boolean } | null>(null);
  const isOpen = (goal: string) => open.some(({ id }) => id === goal);
  const isGraded = !awaitsGrading(lab);
  const next = isGraded
    ? (open.find(({ id, guard }) => guard && verdicts.get(id)?.verdict === 'unmet') ?? open[0])
    : undefined;
  const current = selected && isOpen(selected.goal) === selected.wasOpen ? selected.goal : next?.id;
  const hasPoints = isScored(lab.goals) || Boolean(lab.trials?.length);
  const score = scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam);
  // Most goals of a drill are met from the start. Its progress is the causes repaired.
  const [done, all] = lab.isDrill ? [score.points, score.of] : [met, lab.goals.length];
  const counts = [...(lab.isDrill ? [] : [progress(met, lab.goals.length)]), ...(hasPoints ? [t.points(score)] : [])];
  return (
    <section className={`goals ${isExpanded ? 'is-expanded' : 'is-compact'}`} aria-labelledby="goals-title">
      <header className="goals-header">
        <h2 id="goals-title">{t.goals}</h2>
        {isGraded && <progress value={done} max={all} aria-label={t.goals} />}
        <span className="goals-count" role="status">
          {isGraded ? counts.join(' · ') : t.notGraded}
        </span>
        <button
          type="button"
          className="quiet-button"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? t.collapse : t.expand}
        </button>
      </header>
      {lab.deadline !== undefined && !(lab.gradeAfterRestart && (lab.isOver || lab.isGrading)) && (
        <TimeLeft deadline={lab.deadline} isOver={lab.isOver === true} />
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard, also when no goal has a button */}
      <ul className="goal-list" tabIndex={0} aria-labelledby="goals-title">
        {lab.goals.map((goal) => (
          <GoalRow
            key={goal.id}
            goal={goal}
            verdict={verdicts.get(goal.id)}
            lab={lab}
            isCurrent={goal.id === current}
            select={() => setSelected({ goal: goal.id, wasOpen: isOpen(goal.id) })}
          />
        ))}
      </ul>
    </section>
  );
}
