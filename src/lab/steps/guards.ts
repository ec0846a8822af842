/** The guards that an exercise gets from its step. */
import type { GoalFile } from '../format/schema';
import { ANEW, EARLIER_GOAL } from './messages';
import type { ExerciseFile } from './schema';

const earlierGoal = (ends: readonly string[] = []): GoalFile => ({
  id: 'earlier',
  guard: true,
  text: EARLIER_GOAL,
  settling: '!idle',
  checks: [{ stillWorks: { except: [...ends] } }],
});

/** It holds at every instant, or a student could bring the demonstration back and replace only the things that are named. */
const anewGoal = (things: NonNullable<ExerciseFile['anew']>): GoalFile => ({
  id: 'anew',
  guard: true,
  penalty: 100,
  text: ANEW.goal,
  checks: things.map((thing) => ({ always: `!broughtBack('${thing}')`, otherwise: ANEW[thing] })),
});

export const guardsOf = ({ anew, ends }: ExerciseFile): GoalFile[] => [
  ...(anew ? [anewGoal(anew)] : []),
  ...(ends === 'all' ? [] : [earlierGoal(ends)]),
];
