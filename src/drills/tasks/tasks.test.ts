import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readLab } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import { scoreOf } from '../../lab/grading/score';
import { codeIn, fragmentOf } from '../address';
import { labOfStudent } from '../student-lab';
import { codeOfExam, codeOfTask, type ExamPlan, TASK_EDITION } from './code';
import { drawExam, type Exam, examSkillsOf } from './draw-exam';
import { readTaskKey } from './key';
import { builtInKinds } from './library';
import { labOfTaskCode } from './link';
import { readKind } from './read-kind';
import { drawTask, solutionsOf } from './task';
import { answerOf, taskLab } from './task-lab';
import { requestOf } from './text';

const LIBRARY = builtInKinds();
const PLAN: ExamPlan = { edition: TASK_EDITION, seed: 7, minutes: 60, skills: ['fencing', 'placement', 'quorum'] };

test.each(LIBRARY)('$id is valid, and its requests name no command', (kind) => {
  const file = `content/drills/tasks/${kind.id}.yaml`;
  expect(readKind(file, readFileSync(file, 'utf8'))).toEqual(kind);

  for (const requirement of kind.requirements) {
    const task = { ...drawTask(kind, 1), requirement };
    const files = taskLab(task);

    expect(readLab(null, files).solutions.length).toBeGreaterThan(1);
    expect(Object.values(files).join()).not.toContain('{{');
    expect(Object.values(requestOf(task)).join()).not.toMatch(/\bpcs |crm_|systemctl|\w=\w| --\w/);
  }
});

test.each(LIBRARY)('$id names its source, and its solutions have a command a line', (kind) => {
  const steps = kind.requirements.flatMap((requirement) => solutionsOf({ ...drawTask(kind, 1), requirement }).flat());

  expect(kind.source).toBeTruthy();
  for (const { command } of steps) expect(command.replace(/'.*?'/g, '')).not.toMatch(/&&|;(?! do | done$)/);
});

test("a review's solution waits between two fencings, and not at its end", () => {
  const kind = LIBRARY.find(({ id }) => id === 'fence-devices')!;
  const commands = answerOf(drawTask(kind, 1)).solution.map(({ command }) => command);

  expect(commands.join('\n')).toMatch(
    /stonith fence (\S+)\nsleep 90\npcs cluster start \1 --wait=120\npcs stonith fence/,
  );
  expect(commands.at(-1)).toMatch(/^pcs /);
});

test('a seed draws the same paper in the first two editions', () => {
  const drawn = (edition: number, seed: number) => {
    const { tasks, cause } = drawExam(builtInKinds(edition), { ...PLAN, edition, seed, skills: [] });
    return [cause.id, ...tasks.map(({ kind, requirement, base }) => `${kind.id} ${requirement.id} ${base}`)];
  };

  for (let seed = 1; seed <= 20; seed++) expect(drawn(2, seed)).toEqual(drawn(1, seed));
});

function sampleCodes(edition: number): string[] {
  const tasks = builtInKinds(edition).flatMap((kind) =>
    kind.requirements.map((requirement) => {
      let seed = 1;
      while (drawTask(kind, seed).requirement !== requirement) seed++;
      return codeOfTask(kind.id, seed, edition);
    }),
  );
  return [...tasks, ...[1, 2, 3].map((seed) => codeOfExam({ ...PLAN, edition, seed, skills: [] }))];
}

// Links and results depend on these. A change to a released kind's start needs its way back in released-tasks.yaml.
test('a code always gives the same task or exam', async () => {
  const codes = Array.from({ length: TASK_EDITION }, (_, at) => sampleCodes(at + 1)).flat();
  const lines = codes.map((code) => `${code} ${labRevision(labOfTaskCode(code))}\n`);

  await expect(lines.join('')).toMatchFileSnapshot('../../../content/drills/task-revisions.txt');
});

test('a released edition gains no kind, which would change the papers of its exams', () => {
  expect(builtInKinds(1)).toHaveLength(34);
});

test("a class's papers of the second edition differ, but have the same cluster and skills", () => {
  const papers = Array.from({ length: 10 }, (_, student) =>
    drawExam(builtInKinds(2), { ...PLAN, edition: 2 }, student),
  );
  const distinct = (describe: (task: Exam['tasks'][0]) => string) =>
    new Set(papers.map(({ tasks }) => tasks.map(describe).join())).size;

  expect(distinct(({ base, kind }) => `${base} ${kind.skill}`)).toBe(1);
  expect(distinct(({ kind, requirement }) => `${kind.id} ${requirement.id}`)).toBeGreaterThan(7);
  for (const { tasks } of papers) {
    const claims = tasks.flatMap(({ kind }) => [kind.id, ...(kind.touches ?? [])]);
    expect(claims).toEqual([...new Set(claims)]);
  }
});

test.each(examSkillsOf(LIBRARY))('the shortest exam on %s has a task on it', (skill) => {
  for (let seed = 0; seed < 20; seed++) {
    const { tasks } = drawExam(LIBRARY, { ...PLAN, seed, minutes: 30, skills: [skill] });
    expect(tasks.map(({ kind }) => kind.skill)).toContain(skill);
  }
});

test('a long exam reaches every chosen skill, although some kinds exclude each other', () => {
  const skills = examSkillsOf(LIBRARY);
  for (let seed = 0; seed < 50; seed++) {
    const { tasks } = drawExam(LIBRARY, { ...PLAN, seed, minutes: 120, skills });
    expect(new Set(tasks.map(({ kind }) => kind.skill))).toEqual(new Set(skills));
  }
});

test("a class's link gives a student their own paper, whose review has no commands", async () => {
  const code = codeOfExam(PLAN, true);
  const set = labOfTaskCode(codeIn(new URLSearchParams(fragmentOf(code).slice(1))) ?? '');
  const paper = await labOfStudent(set, 5);

  expect(readLab(null, paper).id).toBe(code);
  expect(labRevision(paper)).not.toBe(labRevision(set));
  expect(readTaskKey(paper)?.tasks.flatMap(({ solution }) => solution)).toEqual([]);
});

const scoreWithout = (code: string, unmet: readonly string[]) => {
  const { goals, passMark } = readLab(null, labOfTaskCode(code));
  const verdicts = goals.map(({ id }) => ({ goal: id, verdict: unmet.includes(id) ? 'unmet' : 'met' }));
  return scoreOf(goals, verdicts, [], null, passMark);
};

test.each(['task-capacity-1', 'task-3-capacity-1'])('in %s, damage costs every point', (code) => {
  expect(scoreWithout(code, ['keep'])).toMatchObject({ points: 0, passed: false });
});

test.each([
  [1, ['keep']],
  [TASK_EDITION, ['keep']],
  [TASK_EDITION, ['keep', 'fault']],
])('an exam of edition %d that fails %j loses 10 points, and is not passed', (edition, unmet) => {
  const { points, of, passed } = scoreWithout(codeOfExam({ ...PLAN, edition }), unmet);

  expect([of - points, passed]).toEqual([10, false]);
});

test('a task has the same goals and rules in every edition', () => {
  const [first, ...later] = [1, 2, 3].map((edition) => {
    const files = labOfTaskCode(codeOfTask('capacity', 1, edition));
    return [parse(files['lab.yaml'] ?? '').goals, files['en.md'], files['ko.md']];
  });

  expect(later).toEqual([first, first]);
});

test.each([
  'task-nothing-1',
  'task-capacity',
  'task-99-capacity-1',
  'exam-99-1-60-0',
  'exam-1-1-5-0',
  'exam-1-1-60-zzzzzz',
  'exam-1-1-60-e8',
])('%s is refused', (code) => {
  expect(() => labOfTaskCode(code)).toThrow(`there is no task or exam ${code}`);
});

test("a class's link always gives a student the same paper", async () => {
  const lines: string[] = [];
  for (let edition = 1; edition <= TASK_EDITION; edition++) {
    const code = codeOfExam({ ...PLAN, edition, skills: [] }, true);
    const set = labOfTaskCode(code);

    // Enough for each fault to be dealt once.
    for (let student = 1; student <= 22; student++)
      lines.push(`${code} ${student} ${labRevision(await labOfStudent(set, student))}\n`);
  }

  await expect(lines.join('')).toMatchFileSnapshot('../../../content/drills/paper-revisions.txt');
});
