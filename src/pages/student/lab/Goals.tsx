import { useState } from 'react';
import type { Goal, Verdict } from '../../../engine/ports';
import type { LabView } from '../../../engine/views/view';
import { HIDDEN, isConcealed } from '../../../lab/grading/display';
import { isScored, scoreOf } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { Answer } from './Answer';
import { Hints } from './Hints';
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

function GoalRow({ goal, verdict, lab }: { goal: Goal; verdict: Verdict | undefined; lab: LabView }) {
  const t = useMessages().lab;
  const translate = useTranslate();
  const [noHint, setNoHint] = useState(false);
  const state = verdict?.verdict ?? 'unmet';
  const needsWork = state !== 'met' || (goal.latent === true && lab.exam?.passed !== true);
  const hints = lab.hints.filter((hint) => hint.goal === goal.id);
  const steps = hints.length;
  const last = hints.at(-1);
  const panelText = useMessages(labMessages);
  const isHidden = isConcealed(goal, state, lab);
  const hasHints = !goal.hidden && !lab.isOver && !lab.without?.hints;
  const requestHint = async () => {
    const hint = await act.hint(goal.id, steps);
    setNoHint(hint === null);
  };
  return (
    <li className={`goal goal-${state}`} data-goal={goal.id} data-verdict={state}>
      <VerdictMark verdict={state} label={t[state]} />
      <div className="goal-body">
        <p className="goal-text">
          {translate(isHidden ? HIDDEN : goal.text)}
          {goal.level === 'extended' && <span className="goal-level">{t.extended}</span>}
          {goal.guard && <span className="goal-level">{panelText.guard}</span>}
          {isScored(lab.goals) && goal.weight !== 0 && (
            <span className="goal-level">{panelText.points(scoreOf([goal], lab.verdicts))}</span>
          )}
        </p>
        {goal.question && <Answer goal={goal} lab={lab} isMet={state === 'met'} />}
        {verdict && !isHidden && state !== 'met' && translate(verdict.reason) !== '' && (
          <p className="goal-reason">{translate(verdict.reason)}</p>
        )}
        {needsWork && <Hints hints={hints} />}
        {noHint && <p className="goal-reason">{t.noHint}</p>}
      </div>
      {hasHints && needsWork && (!last || last.step < last.steps - 1) && (
        <button type="button" className="quiet-button" onClick={() => void requestHint()}>
          {steps === 0 ? t.hint : t.nextHint}
        </button>
      )}
    </li>
  );
}

/** The goals with their current verdicts. They stay visible while the lab text scrolls. */
export function Goals({ lab }: { lab: LabView }) {
  const t = useMessages().lab;
  const panelText = useMessages(labMessages);
  const verdicts = new Map(lab.verdicts.map((verdict) => [verdict.goal, verdict]));
  const met = lab.goals.filter(({ id }) => verdicts.get(id)?.verdict === 'met').length;
  return (
    <section className="goals" aria-labelledby="goals-title">
      <header className="goals-header">
        <h2 id="goals-title">{t.goals}</h2>
        <progress value={met} max={lab.goals.length} aria-label={t.goals} />
        <span className="goals-count" role="status">
          {t.progress(met, lab.goals.length)}
          {(isScored(lab.goals) || Boolean(lab.trials?.length)) &&
            ` · ${panelText.points(scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam))}`}
        </span>
      </header>
      {lab.deadline !== undefined && <TimeLeft deadline={lab.deadline} isOver={lab.isOver === true} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard, also when no goal has a button */}
      <ul className="goal-list" tabIndex={0} aria-labelledby="goals-title">
        {lab.goals.map((goal) => (
          <GoalRow key={goal.id} goal={goal} verdict={verdicts.get(goal.id)} lab={lab} />
        ))}
      </ul>
    </section>
  );
}
