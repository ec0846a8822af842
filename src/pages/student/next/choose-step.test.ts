import { labs, parts } from 'virtual:labs';
import { describe, expect, test } from 'vitest';
import { ENTRIES, questionsOf } from '../../../course/contents';
import { SHOP_LAB } from '../../../course/shop';
import { readSyllabus } from '../../../course/syllabus/read';
import { RELEASE } from '../../../kernel/release';
import { mergeProgress, type Progress, parseProgress } from '../course/progress';
import type { Attempt } from '../drills/attempts';
import { type Round, seedIn } from '../path/rounds';
import { shopItems } from '../path/shop-items';
import type { LearnerRecord } from '../skills/record';
import type { TaskAttempt } from '../tasks/attempts';
import { chooseStep } from './choose-step';
import { isRedrawOf } from './repetition';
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

const task = (kind: string, outcome: TaskAttempt['outcome'], round: Round = 'lesson'): TaskAttempt => ({
  lab: `task-${kind}-${seedIn(round, 1)}@1`,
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

describe('the whole course', () => {
  const resumed = (record: Partial<LearnerRecord>, open?: Situation['open']) => {
    const step = stepOf(record, { labs: [...labs, ...parts], open });
    return step?.reason === 'ownMachines' && 'lab' in step.target ? step.target.lab.id : undefined;
  };
  const at = (step: string) => ({ id: `whole-course--${step}`, hasWork: false });
  const marks = { 'whole-course--iscsi': { ...DONE, begunAt: 1, usedAt: 1 } };

  test('is resumed in a step that is passed, or has no work yet', () => {
    expect(resumed({ marks }, at('iscsi'))).toBe('whole-course--iscsi');
    expect(resumed({ marks }, at('fencing--slides'))).toBe('whole-course--fencing--slides');
  });

  test('is resumed after a look at another lab, but not after work in one', () => {
    const progress = stored({ recent: ['lab:whole-course'] });
    const later = stored({ recent: ['lab:whole-course', 'lab:booth'] });

    expect(resumed({ marks, progress }, { id: 'booth', hasWork: false })).toBe('whole-course--iscsi');
    expect(resumed({ marks, progress }, { id: 'booth', hasWork: true })).toBeUndefined();
    expect(resumed({ marks, progress: later })).toBeUndefined();
  });

  test('is not offered if it was only opened, skipped or finished', () => {
    expect(resumed({}, at('machines'))).toBeUndefined();
    expect(resumed({ marks, progress: stored({ skipped: ['lab:whole-course'] }) }, at('iscsi'))).toBeUndefined();
    expect(resumed({ marks: { 'whole-course--wordpress': DONE } }, at('wordpress'))).toBeUndefined();
  });
});

test('a chapter that lacks only a prediction says so', () => {
  const progress = readUpTo('spof');
  const cards = { ...progress.cards, 'split-brain': undefined };
  const record = { progress: { ...progress, cards, passedEarlier: [], passedBeforeNew: [] } };

  expect(stepOf(record)).toMatchObject({ target: { key: 'chapter:spof' }, reason: 'unpredicted' });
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
    target: { key: 'chapter:intro' },
    reason: 'prerequisite',
  });
  expect(next({ progress: { ...readUpTo('status'), chapter: 'qdevice' }, marks: { 'cluster-lab': DONE } })).toBe(
    'chapter:spof',
  );
  expect(next({ progress, marks: { 'fence-race': DONE } })).toBe('chapter:qdevice');
});

test('the labs on split brain follow each other for a learner who came by their list', () => {
  const marks = { 'fence-race': DONE, 'broken-fence': DONE };
  const recent = ['lab:broken-fence'];

  expect(next({ marks, progress: stored({ recent }) })).toBe('lab:priority-fencing');
  expect(next({ marks, progress: readUpTo('stonith', { recent }) })).toBe('lab:self-fencing');
});

test.each([
  ['own-agent', 'lab:wordpress'],
  ['apache', 'lab:nfs-vdo'],
  ['iscsi', 'lab:ha-target'],
])('after the chosen lab %s comes another on its subject, and no first chapter', (lab, expected) => {
  const step = stepOf({ marks: { [lab]: DONE }, progress: stored({ recent: [`lab:${lab}`] }) });

  expect(step).toMatchObject({ target: { key: expected }, reason: 'sameSubject' });
});

test('the first lab comes back as a challenge only after the chapter that teaches its commands', () => {
  const marks = { 'first-cluster': DONE, 'cluster-lab': DONE };

  expect(next({ marks: { 'first-cluster': DONE }, progress: readUpTo('intro') })).toBe('task:recovery-policy');
  expect(next({ marks, progress: readUpTo('first-cluster') })).toBe('challenge:first-cluster');
});

test('after a failed task come its section and one more draw, also if its chapter was skipped', () => {
  const failed = task('second-address', 'failed');
  const skippedChapter = readUpTo('spof', { skipped: ['chapter:resource'], recent: ['chapter:resource'] });

  for (const progress of [readUpTo('resource', { recent: [`lab:${failed.lab}`] }), skippedChapter]) {
    expect(stepOf({ tasks: [failed], progress })).toMatchObject({
      target: { key: 'again:task:second-address:1' },
      reason: 'failedTask',
      passage: { link: '#course=resource/groups' },
    });
    expect(next({ tasks: [failed, { ...failed }], progress })).toBe('chapter:stack');
  }
});

test('the path draws a task again only after its own first failure', () => {
  const failed = task('second-address', 'failed');
  const progress = readUpTo('resource');
  const afterOne = stepOf({ tasks: [failed], progress })!;
  const afterTwo = stepOf({ tasks: [failed, { ...failed }], progress })!;

  expect(isRedrawOf(afterOne, failed.lab)).toBe(true);
  expect(isRedrawOf(afterOne, task('several-copies', 'failed').lab)).toBe(false);
  expect(isRedrawOf(afterTwo, failed.lab)).toBe(false);
});

test('a hint or a mistake in an exam returns once, after another chapter, and never before its lesson', () => {
  const hinted = { ...task('second-address', 'solved'), isHinted: true };
  const ofExam = { ...task('second-address', 'failed'), lab: 'exam-3-1-30-2@1' };
  const later = task('several-copies', 'solved');
  const progress = readUpTo('stack', { recent: [`lab:${later.lab}`] });

  for (const missed of [hinted, ofExam]) {
    const justAfter = readUpTo('resource', { recent: [`lab:${missed.lab}`] });
    expect(next({ tasks: [missed], progress: justAfter })).toBe('chapter:stack');
    expect(next({ tasks: [missed, later], progress })).toBe('again:task:second-address:1');
  }
  expect(next({ tasks: [later, task('nfs-clients', 'failed')], progress })).toBe('chapter:nines');
});

describe("a unit's ending", () => {
  const progress = readUpTo('nines', { recent: ['task:operation-timing'] });
  const lessons = ['recovery-policy', 'second-address', 'several-copies', 'operation-timing'].map((kind) =>
    task(kind, 'solved'),
  );
  const surviving = (...survived: string[]) => ({ [SHOP_LAB]: { ...BEGUN, survived } });

  test('returns to the shop, and goes on although that is open and unfinished', () => {
    const situation = { open: { id: SHOP_LAB, hasWork: true } };

    expect(stepOf({ progress, tasks: lessons })).toMatchObject({
      target: { key: 'shop:web-crash' },
      reason: 'newShop',
    });
    expect(next({ progress, tasks: lessons, marks: surviving('web-crash') }, situation)).toBe('drill:wrong-interface');
  });

  test('goes on after a disaster with nothing to hit, which gets no tick', () => {
    const name = { en: 'Apache dies', ko: 'Apache 종료' };
    const tiles = [{ id: 'web-crash', picture: 'kill', name, state: 'unneeded' }] as const;
    const record = { progress, tasks: lessons, marks: { [SHOP_LAB]: { ...BEGUN, tiles } } };

    expect(next(record, { open: { id: SHOP_LAB, hasWork: true } })).toBe('drill:wrong-interface');
    expect(shopItems(labs, { ...record, attempts: [], predictions: [] }, [])[0]).toMatchObject({
      isDone: false,
      isUnneeded: true,
    });
  });

  test('names the disaster that is really open, and skips all of its unit’s at once', () => {
    const storage = readUpTo('ha-target', { skipped: ['lab:ha-target', 'ownUnit:split-mirror'], recent: ['task:a'] });
    const step = stepOf({ progress: storage, marks: surviving('web-crash') });
    const open = labs.find(({ id }) => id === SHOP_LAB)?.disasters?.[1];

    expect(step?.target).toMatchObject({
      key: 'shop:power-cut',
      title: { en: `Keep the shop open: ${open?.title.en}` },
    });
    expect(step?.alsoSkips).toEqual(['shop:power-cut', 'shop:freeze', 'shop:dead-disk', 'shop:stale-copy']);
  });

  test('gives one second chance after a hint or a failure', () => {
    const placing = readUpTo('move', { skipped: ['drill:forgotten-ban'], recent: ['drill:forgotten-ban'] });
    const nextAfter = (...tasks: TaskAttempt[]) => next({ progress: placing, tasks });
    const hinted = { ...task('home-node', 'solved', 'ownUnit'), isHinted: true };
    const failed = task('home-node', 'failed', 'ownUnit');

    expect(nextAfter(task('home-node', 'solved'))).toBe('ownUnit:home-node');
    expect(nextAfter(hinted)).toBe('again:ownUnit:home-node:1');
    expect(nextAfter(failed)).toBe('again:ownUnit:home-node:1');
    expect(nextAfter(hinted, failed)).toBe('shop:db-crash');
  });

  test('gives its drill a second chance too', () => {
    const gaveUp: Attempt = {
      lab: 'drill-1@1',
      difficulty: 'beginner',
      causes: [{ id: 'wrong-interface', topic: 'agents' }],
      isHinted: false,
      outcome: 'gave-up',
      release: RELEASE,
    };

    expect(next({ progress, tasks: lessons, attempts: [gaveUp] })).toBe('again:drill:wrong-interface:1');
  });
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
