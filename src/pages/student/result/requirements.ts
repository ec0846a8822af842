import type { TaskKey } from '../../../drills/tasks/key';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { causesOfGoal } from '../../../lab/grading/hint';
import { scoreOf } from '../../../lab/grading/score';
import type { Translated } from '../../../text/translated';

export type Answer = TaskKey['tasks'][number] | NonNullable<TaskKey['fault']>;

/** One row of a result. */
export interface Requirement {
  readonly id: string;
  readonly title: Translated;
  readonly state: 'met' | 'partlyMet' | 'unmet';
  readonly points: number;
  readonly of: number;
  /** Why it isn't met. */
  readonly seen: readonly Translated[];
  /** Under which its causes can be asked for. */
  readonly subject?: string;
  /** It is a guard whose failure fails the whole work. */
  readonly blocksPass: boolean;
  readonly isAfterRepair: boolean;
  readonly answer?: Answer;
}

type Graded = Pick<LabView, 'goals' | 'verdicts' | 'isOver'>;

function requirementOf({ verdicts }: Graded, main: Goal, others: readonly Goal[], answer?: Answer): Requirement {
  const goals = [main, ...others];
  const own = goals.flatMap(({ id }) => verdicts.filter(({ goal }) => goal === id));
  const failed = own.filter(({ verdict }) => verdict !== 'met');
  const [first] = failed;
  const { points, of } = scoreOf(goals, verdicts);

  return {
    id: main.id,
    title: answer?.title ?? main.text,
    state: !first ? 'met' : points > 0 ? 'partlyMet' : 'unmet',
    points,
    of,
    seen: [...new Map(failed.map(({ reason }) => [reason.en, reason])).values()],
    subject: first && !main.question && !main.puzzle ? causesOfGoal(first.goal) : undefined,
    blocksPass: first !== undefined && main.guard === true && main.level === 'required',
    isAfterRepair: own.some(({ isAfterRepair }) => isAfterRepair),
    answer,
  };
}

/** Of finished work, those that failed first. A task that stands alone also answers for its guards. */
export function finalRequirements(lab: Graded, key: TaskKey | null): Requirement[] {
  const answers = [...(key?.tasks ?? []), ...(key?.fault ? [key.fault] : [])];
  const ownGuards = answers.length === 1 ? lab.goals.filter(({ guard }) => guard) : [];

  return lab.goals
    .filter((goal) => !ownGuards.includes(goal))
    .flatMap((goal) => {
      const answer = answers.find((each) => each.goal === goal.id);
      const row = requirementOf(lab, goal, answer ? ownGuards : [], answer);
      const isWorthShowing = row.of > 0 || (row.state !== 'met' && (goal.guard || goal.level === 'required'));
      return isWorthShowing ? row : [];
    })
    .sort((one, other) => Number(one.state === 'met') - Number(other.state === 'met'));
}

/** Of work that goes on, only the first open goal: the later ones may give away a step, or fail for the same cause. */
export function openRequirements(lab: Graded): Requirement[] {
  const isUnmet = ({ id }: Goal) => lab.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'unmet');
  const goal = lab.goals.find((each) => each.level === 'required' && isUnmet(each));

  return goal && !goal.hidden && !goal.question ? [requirementOf(lab, goal, [])] : [];
}
