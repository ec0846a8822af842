import { HINTS } from '../format/hint-mistakes';
import type { Goal, Lab, Trial } from '../format/model';
import type { Problem } from '../format/problem';

/** Quorate itself adds and explains the guards of a step: that earlier services still work, and that nothing is brought back. */
const needsHint = ({ id, hidden, checks }: Goal, part: Lab['part']) =>
  !hidden && !(part && id === 'rebuilds') && !checks.every(({ behaviour }) => behaviour?.stillWorks);

const isAuthored = ({ weaknesses, samples, stillWorks }: Trial) => !weaknesses && !samples && !stillWorks;

/** Names each visible goal, trial and promise that has no hint. The latent goals' hints serve every trial. */
export function missingHints({ goals, exam, hints, part, source }: Lab): Problem[] {
  const lacks = (id: string) => !hints.some(({ goal }) => goal === id);
  const hasLatentHints = goals.some(({ id, latent }) => latent && !lacks(id));

  return [
    ...goals.flatMap((goal, at) =>
      needsHint(goal, part) && lacks(goal.id) ? source.problem(['goals', at], HINTS.none(goal.id)) : [],
    ),
    ...exam.flatMap((trial, at) =>
      isAuthored(trial) && lacks(trial.id) && !hasLatentHints
        ? source.problem((trial.promise ?? trial.disaster)?.path ?? ['exam', at], HINTS.noneForTrial(trial.id))
        : [],
    ),
  ];
}
