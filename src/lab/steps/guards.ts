/** The guards that an exercise gets from its step, and their hints. */
import type { GoalFile, LabFile } from '../format/schema';
import { EARLIER_GOAL, EARLIER_HINT, REBUILDS, REBUILDS_HINT } from './messages';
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
const rebuildsGoal = (things: NonNullable<ExerciseFile['rebuilds']>): GoalFile => ({
  id: 'rebuilds',
  guard: true,
  penalty: 100,
  text: REBUILDS.goal,
  checks: things.map((thing) => ({ always: notBack(thing), otherwise: REBUILDS[thing] })),
});

export const guardsOf = ({ rebuilds, ends }: ExerciseFile): GoalFile[] => [
  ...(rebuilds ? [rebuildsGoal(rebuilds)] : []),
  ...(ends === 'all' ? [] : [earlierGoal(ends)]),
];

const COMMANDS_THAT_SHOW = {
  pcs: 'rpm -q --last pcs',
  cluster: 'ls -l /etc/corosync',
  backstores: 'targetcli ls /backstores',
};

/** Their commands only look, on the first of `machines` where they can. What was lost may need Undo. */
export function guardHintsOf({ rebuilds = [], ends }: ExerciseFile, machines: string[]): NonNullable<LabFile['hints']> {
  const look = (when: string, type: string) => ({ each: machines, when, command: { machine: '$node', type } });

  return [
    ...rebuilds.map((thing) => ({
      goal: 'rebuilds',
      ...REBUILDS_HINT,
      ...look(`machines['$node'].running && wasBroken("${notBack(thing)}")`, COMMANDS_THAT_SHOW[thing]),
    })),
    ...(ends === 'all'
      ? []
      : [{ goal: 'earlier', ...EARLIER_HINT, ...look("machines['$node'].cluster.running", 'crm_mon -1rf') }]),
  ];
}
