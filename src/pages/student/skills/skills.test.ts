import { readFileSync } from 'node:fs';
import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { ENTRIES, labsOf, partsOf, questionsOf } from '../../../course/contents';
import { SKILLS } from '../../../course/skills';
import { readSyllabus } from '../../../course/syllabus/read';
import { chooseDrill } from '../../../drills/choose';
import { difficultyOf } from '../../../drills/drill';
import { builtInCauses } from '../../../drills/library';
import { TASK_SKILLS } from '../../../drills/tasks/code';
import { builtInKinds } from '../../../drills/tasks/library';
import { parseProgress } from '../course/progress';
import { type Attempt, mergeAttempts } from '../drills/attempts';
import { mergeTaskAttempts, type TaskAttempt } from '../tasks/attempts';
import { hasDrills, hasTasks, skillMap } from './levels';
import { nextStep } from './next-step';
import type { LearnerRecord } from './record';
import { dueQuestions, nextDifficulty, nextPractice } from './session-plan';

const DONE = { met: 3, of: 3, done: true, examPassed: true };
const BEGUN = { ...DONE, met: 1, done: false };
/** As release 0.1.0 stored it. */
const RELEASED = parseProgress(
  '{"chapter":"first-cluster","cards":{"forming":{"streak":1,"due":1798286576321,"turn":1,"passed":true}},"marks":{"forming":[true]}}',
);

const PASSED = { passed: true, turn: 1, streak: 1, due: 0 };
const ALL_READ = parseProgress(
  JSON.stringify({ cards: Object.fromEntries(ENTRIES.flatMap(questionsOf).map((id) => [id, PASSED])) }),
);

const recordOf = (parts: Partial<LearnerRecord>): LearnerRecord => ({
  progress: parseProgress(null),
  marks: {},
  attempts: [],
  predictions: [],
  ...parts,
});
const drill = (topic: Attempt['causes'][0]['topic'], outcome: Attempt['outcome'], isHinted = false): Attempt => ({
  lab: `drill-${topic}@1`,
  difficulty: 'beginner',
  causes: [{ id: 'cause', topic }],
  isHinted,
  outcome,
});
const task = (skill: string, outcome: TaskAttempt['outcome'], lab = 'task@1'): TaskAttempt => ({
  lab,
  kind: `${skill}-kind`,
  skill,
  isHinted: false,
  outcome,
});
const levelsOf = (record: LearnerRecord) =>
  Object.fromEntries(skillMap(record).map(({ skill, level }) => [skill.id, level]));

test('questions, predictions, labs, challenges and finished drills each give their level', () => {
  const record = recordOf({
    progress: RELEASED,
    predictions: [{ quorate: false }],
    marks: { score: { ...DONE, challenge: true }, iscsi: DONE, booth: BEGUN, acl: { ...BEGUN, met: 0 } },
    attempts: [
      drill('fencing', 'solved'),
      drill('lvm', 'solved', true),
      drill('gfs2', 'gave-up'),
      drill('drbd', 'open'),
    ],
  });
  expect(levelsOf(record)).toEqual({
    membership: 'seen',
    quorum: 'seen',
    placement: 'guided',
    iscsi: 'guided',
    sites: 'seen',
    fencing: 'guided',
    lvm: 'guided',
    gfs2: 'seen',
  });
});

test.each([
  ['http-port-closed', { resources: 'guided', services: 'guided' }],
  ['package-missing', { resources: 'unaided' }],
])("an exam's fault %s counts only for the skill that it is about", (id, levels) => {
  const fault: Attempt = { ...drill('agents', 'solved'), causes: [{ id, topic: 'agents' }], isOfExam: true };

  expect(levelsOf(recordOf({ attempts: [fault], tasks: [task('resources', 'solved')] }))).toEqual(levels);
});

test('the next step is unfinished work, or else what follows the last lab', () => {
  const marks = { 'first-cluster': DONE, 'cluster-lab': DONE, 'node-add-remove': DONE };
  const next = (open: string, parts = {}) => nextStep(recordOf({ marks, ...parts }), labs, { id: open, hasWork: true });
  expect(next('node-add-remove')).toMatchObject({ activity: { id: 'spof' }, isStarted: false });
  expect(next('drbd')).toMatchObject({ activity: { id: 'drbd' }, isStarted: true });
  expect(next('cluster-lab', { progress: RELEASED })?.activity).toMatchObject({ kind: 'chapter', id: 'spof' });
  expect(next('drbd', { marks: Object.fromEntries(labs.map(({ id }) => [id, DONE])), progress: ALL_READ })).toBeNull();
});

test('a lab that was begun on another computer is the next step, unlike one that was only opened', () => {
  const next = (met: number) =>
    nextStep(recordOf({ marks: { drbd: { ...BEGUN, met } } }), labs, { id: 'drbd', hasWork: false });
  expect([1, 0].map((met) => next(met)?.activity.id)).toEqual(['drbd', 'first-cluster']);
});

test("an instructor's course sets the order, and its own lab counts in any version", () => {
  const files = {
    'course.yaml': 'title: A\ndays: [{activities: [{chapter: intro}, {lab: notes, skills: [lvm]}, {lab: score}]}]',
    'labs/notes/lab.yaml': 'id: notes\ntitle: Notes',
  };
  const record = recordOf({ syllabus: readSyllabus(files, labs), marks: { 'notes@1': DONE, 'notes@2': BEGUN } });
  expect(levelsOf(record)).toEqual({ lvm: 'guided' });
  expect(nextStep(record, labs)?.activity.id).toBe('score');
  expect(nextStep({ ...record, marks: { ...record.marks, score: DONE } }, labs)?.activity.id).toBe('intro');
});

test('a session has the due questions, and drills the weakest skill that was started', () => {
  const reader = recordOf({ progress: RELEASED });
  expect([0, 2e12].map((now) => dueQuestions(reader, now).length)).toEqual([0, 1]);
  const attempts = [drill('fencing', 'solved')];
  expect(nextPractice(recordOf({ marks: { iscsi: DONE, booth: BEGUN }, attempts })).skill.id).toBe('iscsi');
  const { skill: relapsed } = nextPractice(
    recordOf({ marks: { iscsi: DONE }, attempts: [...attempts, drill('fencing', 'gave-up')] }),
  );
  expect(relapsed.id).toBe('fencing');
  expect(nextDifficulty(relapsed, attempts)).toBe('intermediate');
});

test('a hint on one computer counts when the drill is solved on another', () => {
  const attempts = mergeAttempts([drill('lvm', 'open', true)], [drill('lvm', 'solved'), drill('drbd', 'solved')]);
  const tasks = [task('lvm', 'solved'), task('drbd', 'solved')];
  expect(levelsOf(recordOf({ attempts, tasks }))).toEqual({ lvm: 'guided', drbd: 'unaided' });
});

const completed = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, DONE]));

test('after a jump ahead, a half-done lab comes first, and then what the next one builds on', () => {
  const marks = completed(
    'building',
    'first-cluster',
    'cluster-lab',
    'iscsi',
    'lvm',
    'break-fencing',
    'pg-lost-orders',
  );
  const progress = { ...parseProgress(null), chapter: 'qdevice' };
  const next = (more = {}) => nextStep(recordOf({ progress, marks: { ...marks, ...more } }), labs)?.activity.id;

  expect(next({ gfs2: BEGUN })).toBe('gfs2');
  expect(next()).toBe('spof');
  expect(next(completed('fence-race'))).toBe('qdevice');
});

test("the original order leads through the slides' fifteen exercises, and then through every other lab", () => {
  const progress = { ...ALL_READ, chapter: partsOf('slides')[0]!.chapters[0]!.id, order: 'slides' as const };
  const visited: string[] = [];
  const listed = ENTRIES.flatMap((entry) => labsOf(entry));
  while (visited.length < listed.length) {
    const marks = completed(...visited);
    const { id } = nextStep(recordOf({ progress, marks }), labs)!.activity;
    visited.push(id);
  }

  const numberOf = (id: string) => Number(/^exercise: ex(\d+)/m.exec(readFileSync(`labs/${id}/lab.yaml`, 'utf8'))?.[1]);
  expect(visited.slice(0, 15).map(numberOf)).toEqual([...Array(15).keys()]);
  expect(new Set(visited).size).toBe(listed.length);
});

test('building the machines counts for the hypervisor', () => {
  expect(levelsOf(recordOf({ marks: completed('building') }))).toEqual({ hypervisor: 'guided' });
});

test('the top level takes two drills without hints, one of them above beginner', () => {
  const easy = drill('iscsi', 'solved');
  const hard: Attempt = { ...easy, difficulty: 'intermediate' };
  const levelAfter = (...attempts: Attempt[]) =>
    levelsOf(recordOf({ attempts, tasks: [task('iscsi', 'solved')] })).iscsi;

  expect(levelAfter(hard)).toBe('unaided');
  expect(levelAfter(easy, easy)).toBe('unaided');
  expect(levelAfter(easy, { ...hard, isHinted: true })).toBe('unaided');
  expect(levelAfter(easy, hard)).toBe('diagnosed');
});

test.each(SKILLS.filter(hasDrills))('$id has a drill that is hard enough for the top level', ({ topic, causes }) => {
  const subject = topic ? { topic } : { cause: causes[0] };
  const drawn = chooseDrill(builtInCauses(), { ...subject, seed: 1, difficulty: 'intermediate' });
  expect(difficultyOf(drawn)).not.toBe('beginner');
});

test('unaided takes both building and repairing, and the session offers the missing half', () => {
  const attempts = [drill('constraints', 'solved')];
  const tasks = [task('placement', 'solved')];
  const outcomeOf = (parts: Partial<LearnerRecord>) => [
    levelsOf(recordOf(parts)).placement,
    nextPractice(recordOf(parts)).form,
  ];

  expect(outcomeOf({ attempts })).toEqual(['guided', 'task']);
  expect(outcomeOf({ tasks })).toEqual(['guided', 'drill']);
  expect(outcomeOf({ attempts, tasks })[0]).toBe('unaided');
  expect(outcomeOf({ attempts, marks: { score: { ...DONE, challenge: true } } })[0]).toBe('unaided');
});

test('a failed kind comes back until a new task of it is solved without help', () => {
  const corrected = mergeTaskAttempts([task('quorum', 'failed')], [task('quorum', 'solved')]);
  const missedAfter = (tasks: TaskAttempt[]) => nextPractice(recordOf({ tasks })).missed;

  expect(missedAfter(corrected)).toBe('quorum-kind');
  expect(missedAfter([...corrected, task('quorum', 'solved', 'task@2')])).toBeUndefined();
});

test('tasks know the skills of the course, and are offered for those that have a kind', () => {
  expect(new Set(TASK_SKILLS)).toEqual(new Set(SKILLS.map(({ id }) => id)));
  expect(new Set(SKILLS.filter(hasTasks).map(({ id }) => id))).toEqual(
    new Set(builtInKinds().map(({ skill }) => skill)),
  );
});
