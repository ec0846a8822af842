import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { SKILLS } from '../../../course/skills';
import { readSyllabus } from '../../../course/syllabus/read';
import { chooseDrill } from '../../../drills/choose';
import { difficultyOf } from '../../../drills/drill';
import { builtInCauses } from '../../../drills/library';
import { TASK_SKILLS } from '../../../drills/tasks/code';
import { builtInKinds } from '../../../drills/tasks/library';
import { parseProgress } from '../course/progress';
import { type Attempt, mergeAttempts } from '../drills/attempts';
import type { TaskAttempt } from '../tasks/attempts';
import { hasDrills, hasTasks, levelName, skillMap } from './levels';
import type { LearnerRecord } from './record';

const DONE = { met: 3, of: 3, done: true, examPassed: true };
const BEGUN = { ...DONE, met: 1, done: false };
/** As release 0.1.0 stored it. */
const RELEASED = parseProgress(
  '{"chapter":"first-cluster","cards":{"forming":{"streak":1,"due":1798286576321,"turn":1,"passed":true}},"marks":{"forming":[true]}}',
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

test('a wrong prediction of a figure starts a skill, and is no wrong answer', () => {
  const evidenceOf = (marks: Record<string, boolean[]>) =>
    skillMap(recordOf({ progress: parseProgress(JSON.stringify({ marks })) })).flatMap(({ evidence }) => evidence);

  expect(evidenceOf({ 'split-brain': [false] })).toMatchObject([{ level: 'seen', right: 0, of: 0 }]);
  expect(evidenceOf({ 'split-brain': [false], 'spof-twice': [false] })).toMatchObject([{ right: 0, of: 1 }]);
});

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
    placement: 'half',
    iscsi: 'guided',
    sites: 'seen',
    fencing: 'half',
    lvm: 'guided',
    gfs2: 'seen',
  });
});

test.each([
  ['http-port-closed', { resources: 'half', services: 'half' }],
  ['package-missing', { resources: 'unaided' }],
])("an exam's fault %s counts only for the skill that it is about", (id, levels) => {
  const fault: Attempt = { ...drill('agents', 'solved'), causes: [{ id, topic: 'agents' }], isOfExam: true };

  expect(levelsOf(recordOf({ attempts: [fault], tasks: [task('resources', 'solved')] }))).toEqual(levels);
});

test("an instructor's own lab counts in any version", () => {
  const files = {
    'course.yaml': 'title: A\ndays: [{activities: [{chapter: intro}, {lab: notes, skills: [lvm]}, {lab: score}]}]',
    'labs/notes/lab.yaml': 'id: notes\ntitle: Notes',
  };
  const record = recordOf({ syllabus: readSyllabus(files, labs), marks: { 'notes@1': DONE, 'notes@2': BEGUN } });
  expect(levelsOf(record)).toEqual({ lvm: 'guided' });
});

test('a hint on one computer counts when the drill is solved on another', () => {
  const attempts = mergeAttempts([drill('lvm', 'open', true)], [drill('lvm', 'solved'), drill('drbd', 'solved')]);
  const tasks = [task('lvm', 'solved'), task('drbd', 'solved')];
  expect(levelsOf(recordOf({ attempts, tasks }))).toEqual({ lvm: 'half', drbd: 'unaided' });
});

const completed = (...ids: string[]) => Object.fromEntries(ids.map((id) => [id, DONE]));

test('a skill is said to be done with help only if help is on record', () => {
  const nameOf = (record: Parameters<typeof recordOf>[0]) =>
    skillMap(recordOf(record)).flatMap((standing) => levelName(standing) ?? []);

  expect(nameOf({ marks: completed('whole-course--machines') })).toEqual(['inLab']);
  expect(nameOf({ attempts: [drill('lvm', 'solved', true)] })).toEqual(['guided']);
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

test('work without help never counts as done with help, and unaided takes both building and repairing', () => {
  const attempts = [drill('constraints', 'solved')];
  const tasks = [task('placement', 'solved')];
  const marks = { score: { ...DONE, challenge: true as const } };
  const levelOf = (parts: Partial<LearnerRecord>) => levelsOf(recordOf(parts)).placement;

  expect([{ attempts }, { tasks }, { marks }].map(levelOf)).toEqual(['half', 'half', 'half']);
  expect(levelOf({ attempts, tasks })).toBe('unaided');
  expect(levelOf({ attempts, marks })).toBe('unaided');
});

test('tasks know the skills of the course, and are offered for those that have a kind', () => {
  expect(new Set(TASK_SKILLS)).toEqual(new Set(SKILLS.map(({ id }) => id)));
  expect(new Set(SKILLS.filter(hasTasks).map(({ id }) => id))).toEqual(
    new Set(builtInKinds().map(({ skill }) => skill)),
  );
});
