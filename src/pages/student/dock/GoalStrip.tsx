import type { Goal } from '../../../engine/ports';
import { awaitsGrading, HIDDEN, isConcealed } from '../../../lab/grading/display';
import { countedGoals } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { asTask } from '../lab/as-task';
import { isChecking, isOpen, openDisaster, progressOf } from '../lab/goal-state';
import { labMessages } from '../lab/messages';
import { openPrediction } from '../lab/steps/questions';

/** The progress and the next goal, for a screen on which the terminal hides the lab. */
export function GoalStrip() {
  const { progress } = useMessages().lab;
  const { checking } = useMessages(labMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const lab = useSession(({ view }) => view.lab);
  if (!lab || awaitsGrading(lab)) return null;
  // A count of none would look like lost work.
  if (isChecking(lab) && !lab.plannedTiles)
    return (
      <p className="goal-strip" role="status">
        {checking}
      </p>
    );

  const goals = countedGoals(lab.goals);
  const open = goals.filter((goal) => isOpen(goal, lab));
  const [next] = open;
  const asked = openPrediction(lab);
  const textOf = (goal: Goal) => {
    if (asked?.heldBack.includes(goal)) return translate(asked.prediction.text);
    return isConcealed(goal, 'unmet', lab) ? translate(HIDDEN) : asTask(translate(goal.text), language);
  };
  const { met, of } = lab.plannedTiles ? progressOf(lab) : { met: goals.length - open.length, of: goals.length };
  const disaster = openDisaster(lab);
  return (
    <p className="goal-strip" role="status">
      <b key={met} data-met={met}>
        {progress(met, of)}
      </b>{' '}
      {next ? textOf(next) : disaster && translate(disaster.name)}
    </p>
  );
}
