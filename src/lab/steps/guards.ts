/** The guards that an exercise gets from its step, and their hints. */
import type { GoalFile, LabFile } from '../format/schema';
import { ANEW, ANEW_HINT, EARLIER_GOAL, EARLIER_HINT } from './messages';
import type { ExerciseFile } from './schema';

const earlierGoal = (ends: readonly string[] = []): GoalFile => ({
  id: 'earlier',
  guard: true,
  text: EARLIER_GOAL,
  settling: '!idle',
  checks: [{ stillWorks: { except: [...ends] } }],
});

const notBack = (thing: string) => `!broughtBack('${thing}')`;

/** It holds at every instant, or a student could bring the demonstration back and replace only the things that are named. */
const anewGoal = (things: NonNullable<ExerciseFile['anew']>): GoalFile => ({
  id: 'anew',
  guard: true,
  penalty: 100,
  text: ANEW.goal,
  checks: things.map((thing) => ({ always: notBack(thing), otherwise: ANEW[thing] })),
});

export const guardsOf = ({ anew, ends }: ExerciseFile): GoalFile[] => [
  ...(anew ? [anewGoal(anew)] : []),
  ...(ends === 'all' ? [] : [earlierGoal(ends)]),
];

const ANEW_LOOKS = { pcs: 'rpm -q --last pcs', cluster: 'ls -l /etc/corosync', backstores: 'targetcli ls /backstores' };

/** Their commands only look, on the first of `machines` where they can. What was lost may need Undo. */
export function guardHintsOf({ anew = [], ends }: ExerciseFile, machines: string[]): NonNullable<LabFile['hints']> {
  const look = (when: string, type: string) => ({ each: machines, when, command: { machine: '$node', type } });

  return [
    ...anew.map((thing) => ({
      goal: 'anew',
      ...ANEW_HINT,
      ...look(`machines['$node'].running && wasBroken("${notBack(thing)}")`, ANEW_LOOKS[thing]),
    })),
    ...(ends === 'all'
      ? []
      : [{ goal: 'earlier', ...EARLIER_HINT, ...look("machines['$node'].cluster.running", 'crm_mon -1rf') }]),
  ];
}
