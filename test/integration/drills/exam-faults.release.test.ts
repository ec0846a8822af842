import { expect, test } from 'vitest';
import { scriptOf, stepsOf } from '../../../src/drills/steps';
import { EXAM_MINUTES, type ExamPlan, TASK_EDITION } from '../../../src/drills/tasks/code';
import { drawExam, type Exam } from '../../../src/drills/tasks/draw-exam';
import { examFaults } from '../../../src/drills/tasks/exam-faults';
import { examLab } from '../../../src/drills/tasks/exam-lab';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { proveExam } from '../../../src/drills/tasks/prove-task';
import { siteOfTask } from '../../../src/drills/tasks/task';
import { readLab } from '../../../src/lab/format/read-lab';
import { grade } from '../../../src/lab/grading/goals';
import { restarted } from '../../../src/lab/grading/restart';
import { play } from '../../../src/lab/prover/play';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseScript } from '../../../src/simulation/scripts/script';

const SLOW = { timeout: 900_000 };
const DEFAULT: ExamPlan = { edition: TASK_EDITION, seed: 1, minutes: EXAM_MINUTES.usual, skills: [] };
const PAPERS = Array.from({ length: 40 }, (_, at) => drawExam(builtInKinds(), DEFAULT, at + 1));

test.each(examFaults().map(({ id }) => id))('a paper with %s is proved', SLOW, async (id) => {
  const findings = await proveExam(PAPERS.find(({ cause }) => cause.id === id)!);

  expect(findings.filter(({ holds }) => !holds)).toEqual([]);
});

/** The cures get this paper's names and are typed on the right nodes, which is the best that a student could do with them. */
async function isRepairedBy(cures: string, paper: Exam): Promise<boolean> {
  const lab = readLab(null, examLab(paper, 'exam'));
  const start = await labWorld(lab, 1, async () => lab);
  const worlds = await play(lab, start, parseScript(scriptOf(stepsOf(cures, siteOfTask(paper.tasks[0])))));

  const goals = lab.goals.filter(({ id }) => id === 'fault');
  const [repair] = await grade({ ...lab, goals }, await restarted(worlds.at(-1)!));
  return repair?.verdict === 'met';
}

test('cures collected from five papers repair at most a quarter of the rest', SLOW, async () => {
  const collected = PAPERS.slice(0, 5);
  const rest = PAPERS.slice(5);
  const cures = collected.flatMap(({ cause }) => cause.cure.map(({ type }) => type)).join('\n');

  const repaired: string[] = [];
  for (const paper of rest) if (await isRepairedBy(cures, paper)) repaired.push(paper.cause.id);

  expect(repaired).not.toEqual([]);
  expect(repaired.length, repaired.join()).toBeLessThanOrEqual(rest.length / 4);
});
