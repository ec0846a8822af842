import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { ENTRIES, questionsOf } from '../../../course/contents';
import { readSyllabus } from '../../../course/syllabus/read';
import { mergeProgress, type Progress, parseProgress } from '../course/progress';
import type { LearnerRecord } from '../skills/record';
import type { TaskAttempt } from '../tasks/attempts';
import { chooseStep } from './choose-step';
import type { Situation } from './step';

const DONE = { met: 3, of: 3, done: true, examPassed: true };
const BEGUN = { ...DONE, met: 1, done: false };
const PASSED = { passed: true, turn: 1, streak: 1, due: 1 };

const stored = (fields: Partial<Progress>) => parseProgress(JSON.stringify(fields));

/** The progress of whoever has read up to a chapter. */
function readUpTo(chapter: string, fields: Partial<Progress> = {}): Progress {
  const read = ENTRIES.slice(0, ENTRIES.findIndex(({ id }) => id === chapter) + 1);
  return stored({ chapter, cards: Object.fromEntries(read.flatMap(questionsOf).map((id) => [id, PASSED])), ...fields });
}

const task = (kind: string, outcome: TaskAttempt['outcome']): TaskAttempt => ({
  lab: `task-${kind}-1@1`,
  kind,
  skill: '',
  isHinted: false,
  outcome,
});

const stepOf = (parts: Partial<LearnerRecord>, situation: Partial<Situation> = {}) =>
  chooseStep(
    { progress: stored({}), marks: {}, attempts: [], predictions: [], ...parts },
    { labs, now: 0, ...situation },
  );

const next = (...given: Parameters<typeof stepOf>) => stepOf(...given)?.target.key;

test('a lab with work in it comes first, unlike one that was only opened or has been skipped', () => {
  expect(next({}, { open: { id: 'drbd', hasWork: false } })).toBe('lab:first-cluster');
  expect(next({}, { open: { id: 'drbd', hasWork: true } })).toBe('lab:drbd');
  expect(next({ marks: { drbd: BEGUN } })).toBe('lab:drbd');
  expect(next({ marks: { drbd: BEGUN }, progress: stored({ skipped: ['lab:drbd'] }) })).toBe('lab:first-cluster');
});

test('skipping an open task skips its place in the course too', () => {
  const { lab: id } = task('second-address', 'open');
  const situation = { labs: [...labs, { ...labs[0]!, id }], open: { id, hasWork: false } };
  const { target, alsoSkips = [] } = stepOf({ progress: readUpTo('resource') }, situation)!;
  const skipped = [target.key, ...alsoSkips];

  expect(target.key).toBe(`lab:${id}`);
  expect(next({ progress: readUpTo('resource', { skipped, recent: skipped }) }, situation)).toBe('chapter:stack');
});

test('a task that was left for other work is continued under its own title', () => {
  const begun = { ...labs[0]!, id: task('second-address', 'open').lab };
  const record = { progress: readUpTo('resource') };

  expect(stepOf(record)?.reason).toBe('applies');
  expect(stepOf(record, { labs: [...labs, begun] })).toMatchObject({
    target: { key: 'task:second-address', title: begun.title, isStarted: true },
    reason: 'unfinished',
  });
});

test('a jump ahead leads to what the chapter builds on, for which a completed lab stands in', () => {
  const progress = stored({ chapter: 'qdevice' });

  expect(stepOf({ progress, marks: { 'cluster-lab': DONE } })).toMatchObject({
    target: { key: 'chapter:spof' },
    reason: 'prerequisite',
  });
  expect(next({ progress, marks: { 'fence-race': DONE } })).toBe('chapter:qdevice');
});

test('the labs on split brain follow each other for a learner who came by their list', () => {
  const marks = { 'fence-race': DONE, 'broken-fence': DONE };
  const recent = ['lab:broken-fence'];

  expect(next({ marks, progress: stored({ recent }) })).toBe('lab:priority-fencing');
  expect(next({ marks, progress: readUpTo('stonith', { recent }) })).toBe('lab:self-fencing');
});

test('whoever has done the challenge early types something else after the first chapter', () => {
  const marks = { 'first-cluster': { ...DONE, challenge: true as const } };

  expect(next({ marks, progress: readUpTo('intro') })).toBe('task:recovery-policy');
});

test('a mistake returns once, after another chapter, and never before its lesson', () => {
  const failed = task('second-address', 'failed');
  const later = task('several-copies', 'solved');
  const progress = readUpTo('stack', { recent: [`lab:${later.lab}`] });

  expect(next({ tasks: [failed], progress: readUpTo('resource', { recent: [`lab:${failed.lab}`] }) })).toBe(
    'chapter:stack',
  );
  expect(next({ tasks: [failed, later], progress })).toBe('again:task:second-address:1');
  expect(next({ tasks: [failed, later, failed], progress })).toBe('chapter:nines');
  expect(next({ tasks: [task('nfs-clients', 'failed'), later], progress })).toBe('chapter:nines');
});

test("an instructor's course sets the order, without its closed exams and what was skipped", () => {
  const files = {
    'course.yaml': 'title: A\ndays: [{activities: [{chapter: intro}, {lab: notes}, {lab: score}]}]',
    'labs/notes/lab.yaml': 'id: notes\ntitle: Notes',
  };
  const record = { syllabus: readSyllabus(files, labs), marks: { 'notes@1': DONE, 'notes@2': BEGUN } };

  expect(next(record)).toBe('lab:score');
  expect(next(record, { closedExams: ['score'] })).toBe('chapter:intro');
  expect(next({ ...record, progress: readUpTo('intro', { skipped: ['lab:score'] }) })).toBeUndefined();
});

test('progress of release 0.1.0 goes on where it was, and skipped steps travel with saved work', () => {
  const released = parseProgress(
    '{"chapter":"first-cluster","cards":{"forming":{"streak":1,"due":1798286576321,"turn":1,"passed":true}},"marks":{"forming":[true]}}',
  );

  expect(next({ progress: released })).toBe('lab:cluster-lab');
  expect(mergeProgress(released, stored({ skipped: ['lab:acl'] })).skipped).toEqual(['lab:acl']);
});
