/** The guards that an exercise gets from its step, and their hints. */
import type { GoalFile, LabFile } from '../format/schema';
import { BROUGHT_BACK, EARLIER_GOAL, EARLIER_HINT, REBUILDS_GOAL, REBUILDS_HINT } from './messages';
import type { ExerciseFile } from './schema';

/** It costs all points, or a student could earn some with an earlier service's disk or volume. */
const earlierGoal = (ends: readonly string[] = []): GoalFile => ({
  id: 'earlier',
  guard: true,
  penalty: 100,
  text: EARLIER_GOAL,
  settling: '!idle',
  checks: [{ stillWorks: { except: [...ends] } }],
});

const notBack = (thing: string) => `!broughtBack('${thing}')`;

/** What a student is told of a thing that was brought back, and a command that shows it. */
function evidenceOf(thing: string) {
  if (thing === 'cluster') return { reason: BROUGHT_BACK.cluster, command: 'ls -l /etc/corosync' };
  if (thing === 'backstores') return { reason: BROUGHT_BACK.backstores, command: 'targetcli ls /backstores' };
  return { reason: BROUGHT_BACK.package(thing), command: `rpm -q --last ${thing}` };
}

/** It holds at every instant, or a student could bring the demonstration back and replace only the things that are named. */
const rebuildsGoal = (things: NonNullable<ExerciseFile['rebuilds']>): GoalFile => ({
  id: 'rebuilds',
  guard: true,
  penalty: 100,
  text: REBUILDS_GOAL,
  checks: things.map((thing) => ({ always: notBack(thing), otherwise: evidenceOf(thing).reason })),
});

export const guardsOf = ({ rebuilds, ends }: ExerciseFile): GoalFile[] => [
  ...(rebuilds ? [rebuildsGoal(rebuilds)] : []),
  ...(ends === 'all' ? [] : [earlierGoal(ends)]),
];

/** Their commands only look, on the first of `machines` where they can. What was lost may need Undo. */
export function guardHintsOf({ rebuilds = [], ends }: ExerciseFile, machines: string[]): NonNullable<LabFile['hints']> {
  const look = (when: string, type: string) => ({ each: machines, when, command: { machine: '$node', type } });

  return [
    ...rebuilds.map((thing) => ({
      goal: 'rebuilds',
      ...REBUILDS_HINT,
      ...look(`machines['$node'].running && wasBroken("${notBack(thing)}")`, evidenceOf(thing).command),
    })),
    ...(ends === 'all'
      ? []
      : [{ goal: 'earlier', ...EARLIER_HINT, ...look("machines['$node'].cluster.running", 'crm_mon -1rf') }]),
  ];
}
