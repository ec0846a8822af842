// docs/instructors/live.md: raised hands come first, then students with five minutes on one goal.
import { expect, test } from 'vitest';
import { asTranslated } from '../../text/translated';
import { bottlenecksOf, byNeed, hasOverdueWork, recordedProgress, type StudentState, stateOf } from './attention';
import { type LiveStudent, OFFLINE_MS, type RunSummary, type Status } from './protocol';

const MINUTE = 60_000;
const text = asTranslated('');
const activity = { id: 'lab', title: text };

const onGoal = (minutes: number, id = 'goal'): Status => ({ activity, goal: { id, text, age: minutes * MINUTE } });
const asking = (minutes: number): Status => ({ hand: { id: 1, age: minutes * MINUTE } });

function student(name: string, status?: Status, silence = 0): LiveStudent {
  return { id: name, name, code: '', hasCluster: false, status, silence };
}

test.each<[string, StudentState, Status | undefined, silence: number]>([
  ['has not reported', 'offline', undefined, 0],
  ['has asked and then left', 'offline', asking(1), OFFLINE_MS + 1],
  ['reports from a hidden tab', 'working', {}, MINUTE],
  ['asks during a pause', 'hand', { ...asking(0), isPaused: true }, 0],
  ['has paused on a hard goal', 'paused', { ...onGoal(9), isPaused: true }, 0],
  ['has spent almost five minutes on a goal', 'working', onGoal(4.9), 0],
  ['has spent five minutes on a goal', 'stuck', onGoal(5), 0],
  ['reported four minutes a minute ago', 'stuck', onGoal(4), MINUTE],
  [
    'follows long slides',
    'working',
    { ...onGoal(9), activity: { ...activity, step: { number: 1, kind: 'slides' } } },
    0,
  ],
  ['has finished', 'done', { isDone: true }, 0],
])('a student who %s is shown as %s', (_, state, status, silence) => {
  expect(stateOf(student('Kim', status, silence))).toBe(state);
});

test.each<[string, earlier: LiveStudent, later: LiveStudent]>([
  ['a hand before one who is stuck', student('B', asking(0)), student('A', onGoal(30))],
  ['the older hand first', student('B', asking(2)), student('A', { ...onGoal(30), ...asking(1) })],
  ['the older hand first, though its report is late', student('B', asking(1), MINUTE), student('A', asking(1.5))],
  ['the one who is stuck longer first', student('B', onGoal(9)), student('A', onGoal(6))],
  ['those who work by name', student('A', onGoal(1)), student('B', onGoal(4))],
  ['one who works before one who is done', student('B', onGoal(1)), student('A', { isDone: true })],
  ['one who is offline last', student('B', { isPaused: true }), student('A')],
])('the list has %s', (_, earlier, later) => {
  expect(byNeed([later, earlier])).toEqual([earlier, later]);
  expect(byNeed([earlier, later])).toEqual([earlier, later]);
});

test.each<[Status, silence: number, boolean]>([
  [{}, MINUTE, false],
  [{ unsent: { age: 1000 } }, 0, false],
  [{ unsent: { age: MINUTE } }, 0, true],
  [{ unsent: { age: 1000 } }, MINUTE, true],
])('after the report %j and %i ms of silence, work is overdue: %s', (status, silence, expected) => {
  expect(hasOverdueWork(student('Kim', status, silence))).toBe(expected);
});

const recorded = { activity, progress: { met: 1, of: 3 } };
const reported = { activity, progress: { met: 2, of: 3 } };
const nextLab = { activity: { id: 'next', title: text } };

test.each<[string, Status | undefined, RunSummary]>([
  ['no report', undefined, recorded],
  ['all work sent', reported, reported],
  ['unsent work', { ...reported, unsent: { age: 0 } }, recorded],
  ['unsent work on another lab', { ...reported, ...nextLab, unsent: { age: 0 } }, nextLab],
])('with %s, the progress shown is what the server holds', (_, status, expected) => {
  expect(recordedProgress({ ...student('Kim', status), recorded })).toEqual(expected);
});

test('goals are ordered by the students they hold up, and then by those present', () => {
  const goals = bottlenecksOf([
    student('A', onGoal(1, 'quiet')),
    student('B', onGoal(9, 'quiet'), OFFLINE_MS + 1),
    ...['C', 'D', 'E'].map((name) => student(name, onGoal(1, 'busy'))),
    student('F', onGoal(6, 'hard')),
    student('G', { ...onGoal(1, 'hard'), ...asking(0) }),
  ]);
  expect(goals.map(({ key, held, students }) => `${key}: ${held} of ${students.length}`)).toEqual([
    'lab/hard: 2 of 2',
    'lab/busy: 0 of 3',
    'lab/quiet: 0 of 1',
  ]);
});
