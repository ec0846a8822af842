/** In an exam, a mistake costs points once. */
import { expect, test } from 'vitest';
import { builtInCauses } from '../../../src/drills/library';
import { type Step, scriptOf, stepsOf } from '../../../src/drills/steps';
import { TASK_EDITION } from '../../../src/drills/tasks/code';
import { drawExam, type Exam } from '../../../src/drills/tasks/draw-exam';
import { examLab } from '../../../src/drills/tasks/exam-lab';
import { goalIdOf } from '../../../src/drills/tasks/goals';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { drawTask, siteOfTask, solutionsOf, type Task } from '../../../src/drills/tasks/task';
import { weakMemoize } from '../../../src/kernel/memoize';
import { readLab } from '../../../src/lab/format/read-lab';
import { grade } from '../../../src/lab/grading/goals';
import { restarted } from '../../../src/lab/grading/restart';
import { scoreOf } from '../../../src/lab/grading/score';
import { play } from '../../../src/lab/prover/play';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { parseScript } from '../../../src/simulation/scripts/script';

const SLOW = { timeout: 900_000 };
const SEEDS = Array.from({ length: 20 }, (_, at) => at + 1);

const solutionOf = (task: Task) => solutionsOf(task)[0]!;
const cureOf = ({ cause, tasks }: Exam) => cause.cure.flatMap(({ type }) => stepsOf(type, siteOfTask(tasks[0])));

const opened = weakMemoize(async (exam: Exam) => {
  const lab = readLab(null, examLab(exam, 'exam'));
  return { lab, start: await labWorld(lab, 1, async () => lab) };
});

/** The points of each goal that earned some, the total, and whether damage was found. */
async function resultOf(exam: Exam, steps: readonly Step[]) {
  const { lab, start } = await opened(exam);
  const worlds = await play(lab, start, parseScript(scriptOf(steps)));
  const verdicts = await grade(lab, await restarted(worlds.at(-1)!));
  const earned = lab.goals.map((goal) => [goal.id, scoreOf([goal], verdicts).points]).filter(([, points]) => points);

  return {
    earned: Object.fromEntries(earned),
    total: scoreOf(lab.goals, verdicts).points,
    isDamaged: verdicts.some(({ goal, verdict }) => goal === 'keep' && verdict !== 'met'),
  };
}

test.each(SEEDS)('in exam %i, each task solved alone earns its points and no others', SLOW, async (seed) => {
  const exam = drawExam(builtInKinds(), { edition: TASK_EDITION, seed, minutes: 60, skills: [] });
  const answers = new Map(exam.tasks.map((task) => [goalIdOf(task), solutionOf(task)])).set('fault', cureOf(exam));

  for (const [goal, steps] of answers)
    expect.soft(await resultOf(exam, steps), goal).toEqual({ earned: { [goal]: 10 }, total: 10, isDamaged: false });
});

function taskOf(kindId: string, requirementId: string): Task {
  const kind = builtInKinds().find(({ id }) => id === kindId)!;
  return { ...drawTask(kind, 1, 'web'), requirement: kind.requirements.find(({ id }) => id === requirementId)! };
}

const ADDRESS = taskOf('second-address', 'away-from-service');
const PAPER: Exam = {
  minutes: 60,
  tasks: [ADDRESS, taskOf('web-port', 'for-one'), taskOf('cold-start', 'wait')],
  cause: builtInCauses().find(({ id }) => id === 'status-page-missing')!,
};

const resultAfterAddress = (script: string) =>
  resultOf(PAPER, [...solutionOf(ADDRESS), ...stepsOf(script, siteOfTask(ADDRESS))]);

test.each([
  ['only the hidden fault', '', false],
  ["a typo in Apache's configuration", 'nodes# echo Lisen 81 > /etc/httpd/conf.d/port.conf', true],
  ['a broken corosync.conf', 'a# pcs cluster stop --all\nnodes# echo } >> /etc/corosync/corosync.conf', true],
  [
    'damage in the CIB and in a file',
    'a# pcs property set maintenance-mode=true\nnodes# echo Lisen 81 > /etc/httpd/conf.d/port.conf',
    true,
  ],
  ['maintenance mode', 'a# pcs property set maintenance-mode=true', true],
])('a right task keeps its points beside %s', SLOW, async (_, script, isDamaged) => {
  expect(await resultAfterAddress(script)).toEqual({ earned: { 'task-second-address': 10 }, total: 10, isDamaged });
});

test('an address without its constraint earns two of three parts', SLOW, async () => {
  const steps = solutionOf(ADDRESS).filter(({ command }) => !command.includes('colocation'));

  expect((await resultOf(PAPER, steps)).earned).toEqual({ 'task-second-address': 6.67 });
});
