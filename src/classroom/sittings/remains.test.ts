import { expect, test } from 'vitest';
import type { SittingState, SittingWork } from './protocol';
import { isStillNeeded } from './remains';
import type { Snapshot, StoredInput } from './storage';

const RUNNING: SittingState = { id: 'S', lab: 'exam', number: 1, startedAt: 0, deadline: 9, hasLateInput: false };
const ENDED: SittingState = { ...RUNNING, end: { at: 9, by: 'deadline' } };

const SNAPSHOT: Snapshot = { student: 'A', branch: 'b', date: 0, work: { sitting: RUNNING } as SittingWork };
const INPUT: StoredInput = { student: 'A', sitting: 'S', branch: 'b', from: 0, entries: ['key'] };

const student = (id: string, ...sittings: SittingState[]) => ({ id, exams: [{ sittings }] });

test.each([
  ['it is running', student('A', RUNNING), [], true],
  ['it is not listed yet', student('A'), [SNAPSHOT], true],
  ['it has ended with unsent input', student('A', ENDED), [INPUT], true],
  ['its student has signed out before its end', null, [SNAPSHOT], true],
  ['it ended while its page was closed', student('A', ENDED), [SNAPSHOT], false],
  ['its student has signed out after its end', null, [{ ...INPUT, sitting: 'other' }], false],
  ['another student has signed in', student('B'), [SNAPSHOT, INPUT], false],
])('whether a sitting is kept if %s', (_, signedIn, stored, isKept) => {
  expect(isStillNeeded('S', signedIn, stored)).toBe(isKept);
});
